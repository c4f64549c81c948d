#!/bin/sh
# Patches the JavaScript bundles of Skyline's console; $1 is the root of the file system.
set -eu
cd "$1"/var/lib/openstack/lib/python3*/site-packages/skyline_console/static

# Fails the build if no bundle matches, so that a new version gets a review.
replace() {
  bundles=$(grep --files-with-matches "$1" ./*.js)
  for bundle in $bundles; do
    sed --in-place "s|$1|$2|g" "$bundle"
    gzip --force --keep --no-name "$bundle"
  done
}

# Escapes the instance's log in the "View Full Log" window. The wheels' bundles predate the fix, whatever their version:
# https://security.openstack.org/ossa/OSSA-2026-006.html
replace '\.output,"</pre>' '.output.replace(/\&/g,"\&amp;").replace(/</g,"\&lt;"),"</pre>'

# Awaits the user's system roles. Otherwise admin pages redirect to the overview whenever Keystone answers after Neutron.
replace 'this\.updateUserRoles(e),this\.setKeystoneToken(e)}' 'this.setKeystoneToken(e);return this.updateUserRoles(e)}'

# Keystone's URL in the catalog already ends in /v3, which the OpenRC file would repeat.
replace 'OS_AUTH_URL="\.concat(\([a-z]\),"/v3/' 'OS_AUTH_URL=".concat(\1.replace(/\\/v3\\/?$/,""),"/v3/'

# Hides the Monitor Center unless Skyline has a Prometheus server: components/openstack/skyline/scripts/skyline.py.
replace 'key:"/monitorCenterAdmin",' '&endpoints:"prometheus",'
