# Releases a tag such as v1.2.3. RELEASING.md says what the repository needs, and what to do if a job fails.
name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@v7
      - name: Check the variables and secrets
        env:
          IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}
          CENTRAL_URL: ${{ vars.CENTRAL_URL }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          GPG_KEY: ${{ secrets.GPG_KEY }}
          GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
          PRIVATE: ${{ github.event.repository.private }}
        run: |
          status=0
          problem() { echo "::error::$1. See RELEASING.md"; status=1; }
          for name in IMAGE_REGISTRY CENTRAL_URL; do
            [[ ${!name} ]] || problem "The repository variable $name is not set"
          done
          for name in CENTRAL_USERNAME CENTRAL_PASSWORD GPG_KEY GPG_PASSPHRASE; do
            [[ ${!name} ]] || problem "The secret $name is not set in the release environment"
          done
          [[ $PRIVATE != true ]] || problem 'The repository is private, so the clients could not download the server'
          ((status == 0)) || exit 1
          scripts/release/central.sh --check
      - name: Check that the tag, the packages and the changelog agree on the version
        id: version
        run: |
          version=${GITHUB_REF_NAME#v}
          check() { [[ $2 == "$version" ]] || { echo "::error file=$1::The version is $2, but the tag is $GITHUB_REF_NAME"; exit 1; }; }
          for pom in pom.xml clients/java/pom.xml; do
            check "$pom" "$(awk -F '[<>]' '/<version>/ && ++n == 2 { print $3; exit }' "$pom")"
          done
          check clients/node/package.json "$(jq -r .version clients/node/package.json)"
          check clients/python/pyproject.toml "$(sed -n 's/^version = "\(.*\)"$/\1/p' clients/python/pyproject.toml)"
          scripts/release-notes.sh "$version"
          echo "version=$version" >> "$GITHUB_OUTPUT"

  test:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - uses: actions/setup-go@v7
        with:
          go-version-file: examples/go-compose/go.mod
          cache: false
      - uses: ./.github/actions/install-linters
      - run: .ci/run all
      - name: Test the upgrade from the latest release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          previous=$(gh release list --exclude-drafts --limit 1 --json tagName --jq '.[].tagName')
          [[ $previous ]] || exit 0 # this is the first release
          gh release download "$previous" --pattern 'polyqueue-*-linux-amd64.jar' --output "$RUNNER_TEMP/polyqueue.jar"
          git fetch --depth 1 origin tag "$previous"
          incompatible=false
          last=$(git ls-tree --name-only "$previous" db/migration/ | sed -nE 's|.*/V([0-9]+)__.*|\1|p' | sort -n | tail -n 1)
          for migration in $(git diff --name-only --diff-filter A "$previous" HEAD -- 'db/migration/V*'); do
            oldest=$(sed -nE "s/^INSERT INTO schema_compatibility .*, '([0-9]+)'\);.*/\1/p" "$migration")
            [[ $oldest && $oldest -le $last ]] || incompatible=true
          done
          mvn -B -ntp test -Dtest=RollingUpgradeIT -Dupgrade.from="$RUNNER_TEMP/polyqueue.jar" \
            -Dupgrade.incompatible="$incompatible"

  # The later jobs publish these files, and build none
  files:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: grep -E '^(boto3|pytest)==' scripts/requirements.txt | xargs pip install build 'flit_core<5' twine
      - run: scripts/release.sh "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-artifact@v7
        with:
          name: servers
          path: target/release/github/
          if-no-files-found: error
      - uses: actions/upload-artifact@v7
        with:
          name: clients
          path: |
            target/release/maven/
            target/release/npm/
            target/release/pypi/
          if-no-files-found: error

  # Pushed without a tag, so that nobody finds them before all packages are published
  image:
    needs: check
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
      - uses: actions/checkout@v7
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        with:
          registry: ${{ vars.IMAGE_REGISTRY }}
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      # image names must be lower case, repository names need not be
      - run: echo "IMAGE=${{ vars.IMAGE_REGISTRY }}/${GITHUB_REPOSITORY,,}${{ matrix.suffix }}" >> "$GITHUB_ENV"
      - uses: docker/build-push-action@v7
        id: build
        with:
          context: .
          target: ${{ matrix.target }}
          platforms: linux/${{ matrix.processor }}
          build-args: |
            VERSION=${{ needs.check.outputs.version }}
            REQUIRE_TRAINING=true
            REVISION=${{ github.sha }}
            SOURCE=${{ github.server_url }}/${{ github.repository }}
          provenance: mode=max
          sbom: true
          outputs: type=image,name=${{ env.IMAGE }},push-by-digest=true,name-canonical=true,push=true
      - name: Check that the pushed image becomes healthy and delivers a message
        timeout-minutes: 10
        run: |
          docker run --detach --name polyqueue --publish 127.0.0.1:9324:9324 "$IMAGE@$DIGEST"
          trap 'docker logs polyqueue' EXIT
          state() { docker inspect --format '{{.State.Status}} {{.State.Health.Status}}' polyqueue; }
          while [[ $(state) == 'running starting' ]]; do sleep 1; done
          [[ $(state) == 'running healthy' ]] || { echo "::error::The container is $(state)"; exit 1; }
          url=http://127.0.0.1:9324
          curl -fsS "$url/?Action=CreateQueue&QueueName=release"
          curl -fsS "$url/000000000000/release?Action=SendMessage&MessageBody=Hello"
          curl -fsS "$url/000000000000/release?Action=ReceiveMessage&WaitTimeSeconds=5" | grep '<Body>Hello</Body>'
        env:
          DIGEST: ${{ steps.build.outputs.digest }}
      - run: |
          mkdir digests
          touch "digests/${DIGEST#sha256:}"
        env:
          DIGEST: ${{ steps.build.outputs.digest }}
      - uses: actions/upload-artifact@v7
        with:
          name: digest-${{ matrix.target }}-${{ matrix.processor }}
          path: digests/

  # A published version cannot be replaced, so the packages wait until everything is built and tested. Maven Central
  # comes first, because it takes longest, and the clients cannot download their server until the last job has ended
  maven-central:
    needs: [test, files, image]
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    environment: release
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: clients
          path: release
      - run: scripts/release/central.sh release/maven
        env:
          CENTRAL_URL: ${{ vars.CENTRAL_URL }}
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
          GPG_KEY: ${{ secrets.GPG_KEY }}
          GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}

  npm:
    needs: [check, maven-central]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: clients
          path: release
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm publish ./release/npm/*.tgz --access public --tag ${{ contains(needs.check.outputs.version, '-') && 'next' || 'latest' }}

  pypi:
    needs: maven-central
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: clients
          path: release
      - uses: pypa/gh-action-pypi-publish@v1.14.2
        with:
          packages-dir: release/pypi
          skip-existing: true # so that the job can be repeated after one of the two files was uploaded

  image-tags:
    needs: [check, npm, pypi]
    strategy:
      matrix:
        include:
          - target: default
          - target: awscli
            suffix: -awscli
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: digest-${{ matrix.target }}-*
          merge-multiple: true
          path: digests
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        with:
          registry: ${{ vars.IMAGE_REGISTRY }}
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - run: echo "IMAGE=${{ vars.IMAGE_REGISTRY }}/${GITHUB_REPOSITORY,,}${{ matrix.suffix }}" >> "$GITHUB_ENV"
      # tagged with the version, and with "latest" unless it is a pre-release such as 1.2.3-rc.1
      - name: Publish one multi-platform image
        id: image
        run: |
          tags=(--tag "$IMAGE:$VERSION")
          [[ $VERSION == *-* ]] || tags+=(--tag "$IMAGE:latest")
          digests=(digests/*)
          docker buildx imagetools create "${tags[@]}" "${digests[@]/#digests\//$IMAGE@sha256:}"
          digest=$(docker buildx imagetools inspect "$IMAGE:$VERSION" --format '{{json .Manifest.Digest}}' | tr -d '"')
          echo "digest=$digest" >> "$GITHUB_OUTPUT"
        env:
          VERSION: ${{ needs.check.outputs.version }}
      - uses: actions/attest-build-provenance@v4
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true

  publish:
    needs: image-tags
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: servers
          path: release
      - uses: actions/attest-build-provenance@v4
        with:
          subject-path: release/*.jar
      - run: |
          options=(--verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md)
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          scripts/release-notes.sh "${GITHUB_REF_NAME#v}" > notes.md
          gh release create "$GITHUB_REF_NAME" "${options[@]}" release/*
        env:
          GH_TOKEN: ${{ github.token }}
