# Sums up the output of a client of .ci/relay behind the line "from", with its messages in which only numbers differ.
# "pause" is the longest time between two acknowledgements, and "delay" the longest from one until the client has read the record.
# Fails if the client has read a key at two places, an aborted record or an unmasked one.
$1 == "acked" {
  if (NR > from) { acked++; if (last && $3 - last > pause) pause = $3 - last }
  last = acked_at[$2] = $3
  next
}
$1 == "read" {
  if (NR > from) {
    doubled += $2 in place && place[$2] != $4 " " $5
    if (!($2 in place) && $2 in acked_at && $3 - acked_at[$2] > delay) delay = $3 - acked_at[$2]
    wrong += $2 == "aborted" || /4111111111111111/ || !/"open"/
  }
  place[$2] = $4 " " $5
  next
}
NR > from && /^[^ \t]/ {
  failed += $1 == "failed"
  sub(/^.*clientId=[^]]*\] |^%.*\]: /, "")
  gsub(/[0-9]+/, "N")
  messages[substr($0, 1, 150)]++
}
END {
  printf "%-13s acked=%d failed=%d doubled=%d wrong=%d pause=%d ms delay=%d ms\n", client, acked, failed, doubled, wrong, pause, delay
  fflush()
  for (message in messages) printf "%17d %s\n", messages[message], message | "sort -rn | sed -n 1,4p"
  exit doubled + wrong > 0
}
