#!/bin/sh
# Installs the seaworthy command from its archive, which ./mvnw -Prelease verify makes (cli/target/seaworthy-VERSION.tar.gz).
#
#   sh install.sh [--prefix DIR] [--bin DIR] seaworthy-VERSION.tar.gz
#
#   --prefix   directory for the version's folder and the link "seaworthy" to it; default: /opt
#   --bin      directory for the link to the command; default: /usr/local/bin
#
# If seaworthy-VERSION.tar.gz.sha256 is next to the archive, the checksum is verified. Older versions stay installed, and
# processes that run from them are not affected. To go back to an older version, install it again.
set -eu
# Other accounts, such as that of the service, run the command.
umask 022

prefix=/opt
bin=/usr/local/bin
archive=

fail() {
    echo "install.sh: $*" >&2
    exit 1
}

while [ $# -gt 0 ]; do
    case $1 in
        --prefix | --bin)
            [ $# -ge 2 ] || fail "$1 needs a directory"
            [ "$1" = --bin ] && bin=$2 || prefix=$2
            shift
            ;;
        -*) fail "unknown option $1; the options are --prefix DIR and --bin DIR" ;;
        *)
            [ -z "$archive" ] || fail "expected one archive, got $archive and $1"
            archive=$1
            ;;
    esac
    shift
done
[ -n "$archive" ] || fail "no archive given; usage: sh install.sh [--prefix DIR] [--bin DIR] seaworthy-VERSION.tar.gz"
[ -f "$archive" ] || fail "file not found: $archive"
for directory in "$prefix" "$bin"; do
    mkdir -p "$directory" 2>/dev/null && [ -w "$directory" ] \
        || fail "cannot write to $directory; run as root or choose other directories: --prefix ~/.local/lib --bin ~/.local/bin"
done
prefix=$(cd "$prefix" && pwd -P)
bin=$(cd "$bin" && pwd -P)

if [ -f "$archive.sha256" ]; then
    wanted=$(awk '{ sub(/\r$/, "") } NF { print tolower($1); exit }' "$archive.sha256")
    found=$(sha256sum "$archive")
    [ "${found%% *}" = "$wanted" ] || fail "$archive is damaged: its SHA-256 is ${found%% *}, expected $wanted"
else
    echo "install.sh: $archive.sha256 not found, so the checksum is not verified" >&2
fi

for link in "$prefix/seaworthy" "$bin/seaworthy"; do
    [ ! -e "$link" ] || [ -L "$link" ] || fail "$link exists and is not a symbolic link; move it away first"
done

work=$(mktemp -d "$prefix/.seaworthy.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' HUP INT TERM
tar --no-same-owner -xzf "$archive" -C "$work" || fail "cannot unpack $archive; nothing was installed"
name=$(ls "$work")
[ -x "$work/$name/seaworthy" ] && [ -d "$work/$name/lib" ] || fail "$archive does not contain the seaworthy command"
version=$("$work/$name/seaworthy" --version | head -n 1) && [ -n "$version" ] || fail "the command does not start, see the error above; nothing was installed"

# Nodes may be running from an existing folder, so the content of its files is never changed.
if [ -e "$prefix/$name" ]; then
    diff -rq -x cache "$work/$name" "$prefix/$name" >/dev/null \
        || fail "$prefix/$name exists and contains a different build; stop the processes that use it, remove it, and install again"
    # The installer of 0.4.0 left jars that only their owner could read.
    chmod -R a+rX "$prefix/$name"
else
    chmod -R a+rX,go-w "$work/$name"
    mv "$work/$name" "$prefix/$name"
fi
# A service's account may not write here, so the cache that shortens every start is created now.
SEAWORTHY_CLASS_CACHE=${SEAWORTHY_CLASS_CACHE:-wait} "$prefix/$name/seaworthy" --version >/dev/null
ln -sfn "$name" "$prefix/seaworthy"
ln -sfn "$prefix/seaworthy/seaworthy" "$bin/seaworthy"
echo "installed $version in $prefix/$name; the command is $bin/seaworthy"
