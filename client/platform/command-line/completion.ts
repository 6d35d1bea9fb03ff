/** Completion of commands and options by Tab. A shell asks the program itself, which yargs answers. */
import type { CommandModule } from 'yargs'

const shells = ['bash', 'zsh', 'fish'] as const
type Shell = (typeof shells)[number]

/** How a shell asks what may come next, with all words up to the cursor behind it. */
const question = '--get-yargs-completions'

/** Whether a shell asks, and not a person. */
export function isShellAsking([first]: readonly string[]): boolean {
  return first === question
}

/** yargs takes the kind of shell from the environment: for zsh and fish it tells what each word means. */
const scripts: Readonly<Record<Shell, (program: string) => string>> = {
  bash: (program) => `
_${identifier(program)}() {
  local IFS=$'\\n' typed=("\${COMP_WORDS[@]:0:COMP_CWORD+1}")
  local known="$(SHELL=bash ZSH_NAME= ${program} ${question} "\${typed[@]}" 2>/dev/null)"
  COMPREPLY=($(compgen -W "$known" -- "\${COMP_WORDS[COMP_CWORD]}"))
}
complete -o default -F _${identifier(program)} ${program}
`,
  zsh: (program) => `
_${identifier(program)}() {
  local -a known
  known=("\${(@f)$(SHELL=zsh ${program} ${question} "\${(@)words[1,CURRENT]}" 2>/dev/null)}")
  if [[ -n "$known" ]]; then _describe ${program} known; else _files; fi
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
compdef _${identifier(program)} ${program}
`,
  fish: (program) => `
complete -c ${program} -a '(env SHELL=fish ${program} ${question} (commandline -opc) (commandline -ct) 2>/dev/null)'
`,
}

const places: Readonly<Record<Shell, (program: string) => string>> = {
  bash: () => '>> ~/.bashrc',
  zsh: () => '>> ~/.zshrc',
  fish: (program) => `> ~/.config/fish/completions/${program}.fish`,
}

/** The line that installs it. */
function installation(program: string, shell: Shell): string {
  return `${program} completion ${shell} ${places[shell](program)}`
}

/** For the end of the help. */
export function completionAdvice(program: string): string {
  return `Tab completion: ${installation(program, 'bash')}
(zsh, fish: ${program} completion --help)`
}

/** @param write takes the script, which ends its last line */
export function completionCommand(
  program: string,
  write: (script: string) => void,
  describe = 'print the tab completion script',
): CommandModule<object, { readonly shell: Shell }> {
  return {
    command: 'completion <shell>',
    describe,
    builder(y) {
      for (const shell of shells) y.example(installation(program, shell), '')
      return y.positional('shell', { choices: shells, demandOption: true, describe: 'your shell' })
    },
    handler: ({ shell }) => write(`# Completion of ${program} by Tab${scripts[shell](program)}`),
  }
}

function identifier(program: string): string {
  return program.replaceAll('-', '_')
}
