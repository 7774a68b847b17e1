# Tests a version tag, and releases the tarball that the tests installed. See "Releasing" in CONTRIBUTING.md.
# npm trusts this workflow by the name of this file and of the environment below.
name: Release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']
permissions: {}
concurrency: release-${{ github.ref }}
defaults:
  run:
    shell: bash
env:
  PRERELEASE: ${{ contains(github.ref_name, '-') }}
jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - name: Compare the tag with the versions
        run: |
          version=${GITHUB_REF_NAME#v}
          fail() { echo "::error::$1 does not have the version $version."; exit 1; }
          for file in package.json package-lock.json client/package.json; do
            [[ $(jq -r .version "$file") == "$version" ]] || fail "$file"
          done
          grep -qxF "version = \"$version\"" Cargo.toml || fail Cargo.toml
          grep -qxF "## ${version%%-*}" CHANGELOG.md || fail CHANGELOG.md

  # Only this job runs the code of dependencies, so it has no permission to write or publish.
  test:
    needs: version
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml

  attach:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with: { name: package }
      # The release is a draft until it has its file, because an immutable release accepts none later.
      - name: Attach the tarball to a release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          tag=$GITHUB_REF_NAME
          tarball=sealpost-${tag#v}.tgz
          if ! gh release view "$tag"; then
            gh release create "$tag" --draft --verify-tag --title "Sealpost ${tag#v}" \
              --notes "The [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$tag/CHANGELOG.md) has the changes and the upgrade steps."
            # GitHub finds a new draft by its tag only after a moment.
            for _ in {1..10}; do gh release view "$tag" && break; sleep 3; done
          fi
          unfinished=$(gh release view "$tag" --json isDraft,assets --jq '.isDraft or .assets == []')
          if [[ $unfinished == true ]]; then
            gh release upload "$tag" "$tarball" --clobber
            gh release edit "$tag" --draft=false --prerelease="$PRERELEASE"
          fi
          gh release download "$tag" --pattern "$tarball" --output attached.tgz
          cmp "$tarball" attached.tgz || { echo "::error::The release $tag already has a different tarball."; exit 1; }

  publish:
    needs: attach
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: npm
    permissions:
      id-token: write
    steps:
      # Trusted publishing needs npm 11.5.1, which Node.js 22 does not include.
      - uses: actions/setup-node@v6
        with: { node-version: 24, package-manager-cache: false }
      - uses: actions/download-artifact@v7
        with: { name: package }
      - name: Publish the tarball
        run: |
          version=${GITHUB_REF_NAME#v}
          tarball=./sealpost-$version.tgz
          # A failed look-up is harmless: the registry never replaces a version.
          published=$(npm view "sealpost@$version" dist.integrity 2>/dev/null) || true
          if [[ $published == "sha512-$(openssl dgst -sha512 -binary "$tarball" | base64 -w0)" ]]; then
            echo "This tarball is already published."
          elif [[ $PRERELEASE == true ]]; then
            npm publish "$tarball" --tag next
          else
            # Without --tag, npm refuses to move "latest" back to a lower version.
            npm publish "$tarball"
          fi
