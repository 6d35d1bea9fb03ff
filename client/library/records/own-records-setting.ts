/** Returns the key of the setting with the last record set that this device has published for a name. */
export function ownRecordsSettingOf(name: string): string {
  return `own records of ${name}`
}
