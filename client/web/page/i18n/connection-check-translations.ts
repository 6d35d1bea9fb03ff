/** Translations for the connection check, loaded with its dialog. The copied report is always in English. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { CheckCode, ConnectionCheck } from '../../../library/browser.js'
import { language } from './translations.js'

type StepNames = Readonly<Record<ConnectionCheck['step'] | 'mirror', string>>

const labelFrom =
  (names: StepNames) =>
  ({ step, isMirror, number }: ConnectionCheck): string =>
    `${names[isMirror ? 'mirror' : step]} ${number ?? ''}`.trim()

const english = {
  title: 'Connection check',
  text: 'The result has no names, keys or addresses. You can copy it for the person helping you.',
  running: 'Checking …',
  passed: 'No check failed.',
  failed: 'A check failed.',
  again: 'Check again',
  statuses: { ok: 'OK', warning: 'Warning', failed: 'Failed', skipped: 'Skipped' },
  label: labelFrom({
    clock: 'Clock',
    'nym-api': 'Nym directory',
    gateway: 'Gateway login',
    bandwidth: 'Bandwidth',
    loop: 'Packet to yourself',
    node: 'Node',
    mirror: 'Mirror',
    lookup: 'Confirmed lookup',
  }),
  advice: ({ cause, remedy = '' }: ConnectionCheck): string => `${cause} ${remedy}`,
}

const otherGateway =
  'Die Seite versucht von selbst ein anderes Gateway. Prüfe in einer Minute noch einmal.'
const tellOperators = 'Wenn das so bleibt, sag den Betreibern Bescheid.'
const tryLater = 'Versuche es in einigen Minuten noch einmal.'

/** A page never uses a native nym-client. */
const germanAdvice: Readonly<Record<string, string>> = {
  'clock-wrong':
    'Die Uhren weichen voneinander ab. Gateways erlauben höchstens zwei Minuten. Lass dieses Gerät Datum und Uhrzeit automatisch stellen.',
  'clock-unknown': 'Kein funktionierender Server hat seine Uhrzeit genannt.',
  'api-unreachable':
    'Diese Adresse ist nicht erreichbar. Prüfe Internetverbindung, DNS und Firewall.',
  'api-silent':
    'Diese Adresse antwortet nicht rechtzeitig. Vielleicht sperrt sie eine Firewall. Versuche ein anderes Netz.',
  'api-certificate':
    'Das TLS-Zertifikat wird nicht akzeptiert. Prüfe das Datum dieses Geräts, und ob ein Proxy Verbindungen abfängt.',
  'api-error': `Diese Adresse liefert gerade keine Liste der Gateways. ${tryLater}`,
  'api-invalid': `Das ist keine brauchbare Adresse einer nym-api. Falls dieses Netz eine Anmeldeseite hat, öffne sie zuerst. ${tellOperators}`,
  'identity-damaged':
    'Die gespeicherte Mixnet-Identität ist nicht lesbar. Speichere in den Einstellungen eine Sicherung, und stelle sie wieder her.',
  'no-gateway': `Das Verzeichnis enthält kein Gateway. ${tryLater}`,
  'no-wss': `Eine verschlüsselte Verbindung (wss) ist nötig, wird aber nicht angeboten. ${tellOperators}`,
  'gateway-unlisted': `Das Gateway steht nicht im Verzeichnis. ${otherGateway}`,
  'gateway-unreachable': `Die Verbindung zum Gateway ist fehlgeschlagen. Erlaube seinen Port in der Firewall. ${otherGateway}`,
  'gateway-silent': `Das Gateway antwortet nicht rechtzeitig. Erlaube seinen Port in der Firewall. ${otherGateway}`,
  'gateway-clock': `Die Uhren dieses Geräts und des Gateways weichen um mehr als zwei Minuten ab. Prüfe deine Uhrzeit. ${otherGateway}`,
  'gateway-refused': `Das Gateway hat die Anfrage abgelehnt oder ungültig beantwortet. ${otherGateway}`,
  'gateway-unreliable': `Die Anmeldung klappt, aber das Gateway gilt als unzuverlässig. ${otherGateway}`,
  'payment-required': `Das Gateway vergibt keine kostenlose Bandbreite, und Rookery kann nicht bezahlen. ${otherGateway}`,
  'slow-upload':
    'Das Hochladen ist langsam, Dateien brauchen also lange. Beende andere Uploads, oder versuche ein anderes Netz.',
  'client-failed':
    'Der Nym-Client konnte sich nicht verbinden. Wenn sich das wiederholt, schicke dieses Ergebnis an die Entwickler von Rookery.',
  'packet-lost': `Das Paket kam nicht zurück: Das Gateway oder die Mixe leiten es nicht weiter. ${otherGateway}`,
  'other-gateway': `Das Paket kam zurück, aber über ein anderes Gateway. ${otherGateway}`,
  'no-invite': 'Es ist keine Community bekannt. Öffne ihre Einladung.',
  'no-node':
    'Kein Knoten der Einladung antwortet. Frage deine Community, ob ihre Knoten laufen, und nach der neuesten Einladung.',
  'node-silent': `Dieser Knoten antwortet nicht. ${tellOperators}`,
  'node-address-unknown': `Die Adresse dieses Knotens ist unbekannt. Vielleicht ist er offline. ${tellOperators}`,
  'node-clock':
    'Die Uhren dieses Geräts und des Knotens weichen voneinander ab. Wenn deine Uhrzeit stimmt, sag den Betreibern Bescheid.',
  'node-invalid': `Eine Antwort hat die Prüfung nicht bestanden. Frage deine Community nach der neuesten Einladung. ${tellOperators}`,
  'node-refused': `Die Anfrage wurde nicht wie erwartet beantwortet. ${tellOperators}`,
  'federation-recovery':
    'Die Knoten wurden wiederhergestellt. Lies den Hinweis über deinen Chats, oder öffne eine neue Einladung.',
  'lookup-outdated': `Kein Knoten kann beweisen, dass seine Antwort aktuell ist. Vielleicht sind zu wenige online. ${tellOperators}`,
  'lookup-unsupported':
    'Zu viele Knoten haben eine Version, die Antworten nicht bestätigen kann. Bitte die Betreiber um ein Update.',
  'earlier-failure': 'Eine frühere Prüfung ist fehlgeschlagen.',
} satisfies Record<Exclude<CheckCode, `nym-client${string}`>, string>

const german: typeof english = {
  title: 'Verbindungstest',
  text: 'Das Ergebnis enthält keine Namen, Schlüssel oder Adressen. Du kannst es für die Person kopieren, die dir hilft. Die Kopie ist auf Englisch.',
  running: 'Wird geprüft …',
  passed: 'Keine Prüfung ist fehlgeschlagen.',
  failed: 'Eine Prüfung ist fehlgeschlagen.',
  again: 'Noch einmal prüfen',
  statuses: { ok: 'OK', warning: 'Warnung', failed: 'Fehler', skipped: 'Übersprungen' },
  label: labelFrom({
    clock: 'Uhr',
    'nym-api': 'Nym-Verzeichnis',
    gateway: 'Gateway-Anmeldung',
    bandwidth: 'Bandbreite',
    loop: 'Paket an dich selbst',
    node: 'Knoten',
    mirror: 'Spiegel',
    lookup: 'Bestätigte Abfrage',
  }),
  advice: (check) => germanAdvice[check.code ?? ''] ?? english.advice(check),
}

export const connectionCheckTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
