/** Files that the system hands to the page where it is installed as an app. */
type LaunchQueue = { setConsumer(take: (launch: { readonly files?: readonly FileSystemFileHandle[] }) => void): void };

declare global {
  interface Window {
    readonly launchQueue?: LaunchQueue;
  }
}

/** Takes the first file of each launch, those that came before as well. */
export function takeLaunched(take: (file: File) => void): void {
  window.launchQueue?.setConsumer(({ files: [first] = [] }) => void first?.getFile().then(take));
}
