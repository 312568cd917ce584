# Adds up a ledger. A run's directory is named GROUP.SEED.RANDOM.
BEGIN { FS = "\t" }
{
  group = substr($1, 5, index($1, ".") - 5)
  if (!runs[group]++) groups[++groupCount] = group
  passed[group] += $2 == "verdict=PASSED"
  for (i = 3; i < NF; i++) {
    split($i, field, "=")
    if (field[1] == "healing") {
      if (field[2] > healing[group] + 0) healing[group] = field[2]
    } else {
      if (!seen[field[1]]++) keys[++keyCount] = field[1]
      sum[group, field[1]] += field[2]
    }
  }
}
END {
  for (g = 1; g <= groupCount; g++) {
    group = groups[g]
    printf "%s: %d of %d runs passed, %.2f hours, longest healing %d s\n",
      group, passed[group], runs[group], sum[group, "seconds"] / 3600, healing[group]
    for (k = 1; k <= keyCount; k++) printf "%14.0f %s\n", sum[group, keys[k]], keys[k]
  }
}
