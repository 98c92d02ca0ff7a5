/**
 * Removes the command line's options from a message of the API. It names them, or a command with
 * them, in parentheses after words that hold for the console too.
 */
export function withoutOptions(message: string): string {
  return message.replaceAll(/ \((?:--[a-z]|'[^()']* --)[^()]*\)/g, "");
}
