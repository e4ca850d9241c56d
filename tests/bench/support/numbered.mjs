// Numbered lists and entries, for the data of benchmarks.
export const range = (count) => Array.from({ length: count }, (_, index) => index);
export const named = (prefix, count, value) =>
  Object.fromEntries(range(count).map((n) => [prefix + n, value(n)]));
