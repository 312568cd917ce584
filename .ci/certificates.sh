# shellcheck shell=bash disable=SC2154 # the script sets folder
# Sourced by .ci/clients and .ci/relay: makes keys and certificates in $folder, and calls their "fail MESSAGE LOG".

authority() { # NAME
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj "/CN=$1" \
    -keyout "$folder/$1.key" -out "$folder/$1.crt" 2>"$folder/openssl.log" || fail "no authority" "$folder/openssl.log"
}

certificate() { # NAME SUBJECT AUTHORITY [EXTENSION]
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj "/CN=$2" \
    -keyout "$folder/$1.key" -out "$folder/$1.crt" -CA "$folder/$3.crt" -CAkey "$folder/$3.key" \
    -addext basicConstraints=critical,CA:FALSE ${4:+-addext "$4"} 2>"$folder/openssl.log" || fail "no certificate" "$folder/openssl.log"
  cat "$folder/$1.key" "$folder/$1.crt" "$folder/$3.crt" >"$folder/$1.pem"
}
