const isGzip = ({ name }: File): boolean => /\.gz$/i.test(name);

/**
 * Joins the chosen files into one. YAML files, such as a folder of manifests, become one multi-document file. JSON
 * files are traces, with gzipped ones last, as their reader requires. Of any other files, the first is taken.
 */
export function joinFiles(chosen: FileList | null | undefined): File | undefined {
  const files = [...(chosen ?? [])];
  const areAll = (ending: RegExp): boolean => files.length > 1 && files.every(({ name }) => ending.test(name));
  if (areAll(/\.(nd)?jsonl?(\.gz)?$/i)) {
    return new File([...files.filter((file) => !isGzip(file)), ...files.filter(isGzip)], files[0]!.name);
  }
  if (!areAll(/\.ya?ml$/i)) return files[0];
  return new File(
    files.flatMap((file) => [file, '\n---\n']),
    'manifests.yaml',
  );
}
