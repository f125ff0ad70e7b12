/** The first of the chosen files. Several files of YAML, as a folder of manifests has them, become one of many documents. */
export function joinFiles(chosen: FileList | null | undefined): File | undefined {
  const files = [...(chosen ?? [])];
  if (files.length < 2 || !files.every(({ name }) => /\.ya?ml$/i.test(name))) return files[0];
  return new File(
    files.flatMap((file) => [file, '\n---\n']),
    'manifests.yaml',
  );
}
