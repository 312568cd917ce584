# Succeeds if a client of .ci/relay has had 20 records acknowledged after the time "since", and has read them and all before.
$1 == "acked" && later < 20 { acked[$2]; later += $3 > since }
$1 == "read" { read[$2] }
END {
  for (key in acked) if (!(key in read)) unread = unread " " key
  print "acknowledged since then: " later ", not read:" unread
  exit later < 20 || unread != ""
}
