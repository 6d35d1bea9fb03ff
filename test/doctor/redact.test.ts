import t from 'tap'
import { redact } from '../../client/doctor/findings.js'

t.test('a foreign message keeps its words, and loses addresses, keys and paths', async (t) => {
  t.equal(redact('Protocol 4 is too old: use 7.'), 'Protocol 4 is too old: use 7.')
  t.equal(
    redact('client 8fGhKq2mZx at 192.0.2.7:9000 or [2001:db8::1] (gw.example) is banned'),
    'client … at … or … … is banned',
  )
  t.equal(redact('cannot load C:\\Users\\Ann Lee Smith\\sdk.js'), 'cannot load …')
  t.equal(redact('no answer from https://ann:secret@example.org/api'), 'no answer from …')
  t.equal(redact('two\nlines \u001b[2J'), 'two lines …')
})
