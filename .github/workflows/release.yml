# Releases a tag such as v1.2.3, whose commit must name that version in both pom.xml files, clients/node/package.json,
# clients/python/pyproject.toml and CHANGELOG.md. Publishes two images for both architectures with their provenance, the packages for
# Maven Central, npm and PyPI, and a GitHub release with the jars and their software bill of materials (SBOM).
#
# The repository needs:
# - the variable IMAGE_REGISTRY: the host name of GitHub's container registry
# - the environment maven-central, with the secrets CENTRAL_USERNAME and CENTRAL_PASSWORD (a token for the namespace
#   dev.polyqueue), GPG_KEY (armored) and GPG_PASSPHRASE
# - the environments npm and pypi, each registered with this workflow as a trusted publisher of its package. npm allows that only
#   for a package that exists, so its first version must be published by hand, from the artifact "npm" of this workflow
name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']
permissions:
  contents: read
env:
  REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
jobs:
  jar:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - uses: actions/setup-python@v5
        with:
          python-version: '3.14'
      - run: pip install pytest pytest-xdist boto3 'moto[server]'
      - name: The version, which the tag, the packages and the changelog agree on
        id: version
        run: |
          version=${GITHUB_REF_NAME#v}
          check() { [[ $2 == "$version" ]] || { echo "::error file=$1::The version is $2, but the tag is $GITHUB_REF_NAME"; exit 1; }; }
          for pom in pom.xml clients/java/pom.xml; do
            check "$pom" "$(mvn -q -B -f "$pom" help:evaluate -Dexpression=project.version -DforceStdout)"
          done
          check clients/node/package.json "$(jq -r .version clients/node/package.json)"
          check clients/python/pyproject.toml "$(sed -n 's/^version = "\(.*\)"$/\1/p' clients/python/pyproject.toml)"
          scripts/release-notes.sh "$version" > notes.md
          echo "version=$version" >> "$GITHUB_OUTPUT"
      - name: Install what tests are skipped without
        run: |
          sudo apt-get update -q && sudo apt-get install -y -q --no-install-recommends pgbouncer nginx
          npm ci --ignore-scripts --prefix clients/node
      - run: mvn -B -ntp -P ci,release -Drepository.url="$REPOSITORY_URL" -Dgpg.skip install
      - name: Run the examples with this jar
        run: scripts/install.sh --no-build && scripts/examples.sh
      - run: mvn -B -ntp -P release -Drepository.url="$REPOSITORY_URL" -Dgpg.skip -f clients/java install
      - name: Build the package for npm
        working-directory: clients/node
        run: |
          npm pkg set repository.type=git repository.url="git+$REPOSITORY_URL.git" repository.directory=clients/node
          npm pack
      - uses: actions/upload-artifact@v4
        with:
          name: npm
          path: clients/node/*.tgz
          if-no-files-found: error
      - name: Build the package for PyPI, and run its example with it
        run: |
          printf '\n[project.urls]\nSource = "%s"\n' "$REPOSITORY_URL" >> clients/python/pyproject.toml
          pipx run build clients/python
          pip install clients/python/dist/*.whl
          cd examples/python-worker && pytest
      - uses: actions/upload-artifact@v4
        with:
          name: pypi
          path: clients/python/dist/
          if-no-files-found: error
      - run: |
          mkdir release
          cp target/polyqueue.jar "release/polyqueue-$VERSION.jar"
          cp "clients/java/target/polyqueue-junit-$VERSION.jar" release/
          cp clients/java/pom.xml "release/polyqueue-junit-$VERSION.pom"
          cp target/classes/META-INF/sbom/application.cdx.json "release/polyqueue-$VERSION.cdx.json"
          mv notes.md release/
          cd release && sha256sum polyqueue-* > SHA256SUMS
        env:
          VERSION: ${{ steps.version.outputs.version }}
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: release/

  image:
    needs: jar
    strategy:
      matrix:
        processor: [amd64, arm64]
        target: [default, awscli]
        include:
          - target: awscli
            suffix: -awscli
          - machine: ubuntu-24.04
            processor: amd64
          - machine: ubuntu-24.04-arm
            processor: arm64
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v4
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ${{ vars.IMAGE_REGISTRY }}
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      # image names must be lower case, repository names need not be
      - run: echo "IMAGE=${{ vars.IMAGE_REGISTRY }}/${GITHUB_REPOSITORY,,}${{ matrix.suffix }}" >> "$GITHUB_ENV"
      - uses: docker/build-push-action@v6
        id: build
        with:
          context: .
          target: ${{ matrix.target }}
          platforms: linux/${{ matrix.processor }}
          build-args: |
            VERSION=${{ needs.jar.outputs.version }}
            REVISION=${{ github.sha }}
            SOURCE=${{ github.server_url }}/${{ github.repository }}
          provenance: mode=max
          sbom: true
          outputs: type=image,name=${{ env.IMAGE }},push-by-digest=true,name-canonical=true,push=true
      - run: |
          mkdir digests
          touch "digests/${DIGEST#sha256:}"
        env:
          DIGEST: ${{ steps.build.outputs.digest }}
      - uses: actions/upload-artifact@v4
        with:
          name: digest-${{ matrix.target }}-${{ matrix.processor }}
          path: digests/

  # A published version cannot be replaced, so these three wait until everything else is built
  maven-central:
    needs: [jar, image]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    environment: maven-central
    strategy:
      max-parallel: 1
      matrix:
        pom: [pom.xml, clients/java/pom.xml]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          server-id: central
          server-username: CENTRAL_USERNAME
          server-password: CENTRAL_PASSWORD
      - name: Install the server, on which the client depends
        if: matrix.pom != 'pom.xml'
        run: mvn -B -ntp -Dmaven.test.skip=true install
      - run: mvn -B -ntp -P release -Drepository.url="$REPOSITORY_URL" -Dmaven.test.skip=true -f ${{ matrix.pom }} deploy
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          MAVEN_GPG_KEY: ${{ secrets.GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}

  npm:
    needs: [jar, image]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: npm
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: npm
      - uses: actions/setup-node@v4
        with:
          node-version: 24 # with an npm that supports trusted publishing
      - run: npm publish ./*.tgz --access public --tag ${{ contains(needs.jar.outputs.version, '-') && 'next' || 'latest' }}

  pypi:
    needs: [jar, image]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    environment: pypi
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: pypi
          path: dist
      - uses: pypa/gh-action-pypi-publish@release/v1

  image-tags:
    needs: [jar, image]
    strategy:
      matrix:
        include:
          - target: default
          - target: awscli
            suffix: -awscli
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          pattern: digest-${{ matrix.target }}-*
          merge-multiple: true
          path: digests
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ${{ vars.IMAGE_REGISTRY }}
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - run: echo "IMAGE=${{ vars.IMAGE_REGISTRY }}/${GITHUB_REPOSITORY,,}${{ matrix.suffix }}" >> "$GITHUB_ENV"
      # tagged with the version, and with "latest" unless it is a pre-release such as 1.2.3-rc1
      - name: One name for the images of both processors
        id: image
        run: |
          tags=(--tag "$IMAGE:$VERSION")
          [[ $VERSION == *-* ]] || tags+=(--tag "$IMAGE:latest")
          digests=(digests/*)
          docker buildx imagetools create "${tags[@]}" "${digests[@]/#digests\//$IMAGE@sha256:}"
          digest=$(docker buildx imagetools inspect "$IMAGE:$VERSION" --format '{{json .Manifest.Digest}}' | tr -d '"')
          echo "digest=$digest" >> "$GITHUB_OUTPUT"
        env:
          VERSION: ${{ needs.jar.outputs.version }}
      - uses: actions/attest-build-provenance@v2
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true

  publish:
    needs: image-tags
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - uses: actions/attest-build-provenance@v2
        with:
          subject-path: release/*.jar
      - run: >-
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --title "$GITHUB_REF_NAME"
          --notes-file release/notes.md release/polyqueue-* release/SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
