#!/bin/sh
# Escapes the instance's log in the console's "View Full Log" window; $1 is the root of the file system.
# The wheels' JavaScript bundles predate the fix, whatever their version: https://security.openstack.org/ossa/OSSA-2026-006.html
set -eu
cd "$1"/var/lib/openstack/lib/python3*/site-packages/skyline_console/static
# Fails the build if no bundle matches, so that a new version gets a review.
bundles=$(grep --files-with-matches '\.output,"</pre>' ./*.js)
for bundle in $bundles; do
  sed --in-place 's|\.output,"</pre>|.output.replace(/\&/g,"\&amp;").replace(/</g,"\&lt;"),"</pre>|g' "$bundle"
  gzip --force --keep --no-name "$bundle"
done
