/** The files that the operating system passes to the page when it is installed as an app. */
type LaunchQueue = { setConsumer(take: (launch: { readonly files?: readonly FileSystemFileHandle[] }) => void): void };

declare global {
  interface Window {
    readonly launchQueue?: LaunchQueue;
  }
}

/** Passes on the first file of each launch, including launches before this call. */
export function takeLaunched(take: (file: File) => void): void {
  window.launchQueue?.setConsumer(({ files: [first] = [] }) => void first?.getFile().then(take));
}
