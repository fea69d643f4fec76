#!/bin/sh
# Runs Go with the libraries that Debian packages, for machines that cannot reach a module proxy. Needs golang-go and
# golang-github-aws-aws-sdk-go-v2-dev. Also serves as "go" in the stand-in for the official Go image.
[ "$1" != mod ] || exit 0 # there is nothing to download
GO111MODULE=off GOPATH=/usr/share/gocode CGO_ENABLED=0 exec /usr/bin/go "$@"
