# Releases a tag such as v1.2.3, whose commit must name that version in both pom.xml files and CHANGELOG.md: the jars, their software
# bill of materials (SBOM), and an image for both architectures with its provenance. The repository variable IMAGE_REGISTRY
# holds the host name of GitHub's container registry.
name: release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']
permissions:
  contents: read
jobs:
  jar:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    outputs:
      version: ${{ steps.version.outputs.version }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - name: The version, which the tag, the build and the changelog agree on
        id: version
        run: |
          version=${GITHUB_REF_NAME#v}
          test "$(mvn -q -B help:evaluate -Dexpression=project.version -DforceStdout)" = "$version"
          test "$(mvn -q -B -f clients/java help:evaluate -Dexpression=project.version -DforceStdout)" = "$version"
          scripts/release-notes.sh "$version" > notes.md
          echo "version=$version" >> "$GITHUB_OUTPUT"
      - name: Install what tests are skipped without
        run: sudo apt-get update -q && sudo apt-get install -y -q --no-install-recommends pgbouncer nginx
      - run: mvn -B -ntp -P release verify
      - run: mvn -B -ntp -f clients/java package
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
        include:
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
      - run: echo "IMAGE=${{ vars.IMAGE_REGISTRY }}/${GITHUB_REPOSITORY,,}" >> "$GITHUB_ENV"
      - uses: docker/build-push-action@v6
        id: build
        with:
          context: .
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
          name: digest-${{ matrix.processor }}
          path: digests/

  publish:
    needs: [jar, image]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: release
      - uses: actions/download-artifact@v4
        with:
          pattern: digest-*
          merge-multiple: true
          path: digests
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ${{ vars.IMAGE_REGISTRY }}
          username: ${{ github.actor }}
          password: ${{ secrets.GITHUB_TOKEN }}
      - run: echo "IMAGE=${{ vars.IMAGE_REGISTRY }}/${GITHUB_REPOSITORY,,}" >> "$GITHUB_ENV"
      # tagged with the version, and with "latest" unless it is a pre-release such as 1.2.3-rc1
      - name: One name for the images of both processors
        id: image
        run: |
          tags=(--tag "$IMAGE:$VERSION")
          [[ $VERSION == *-* ]] || tags+=(--tag "$IMAGE:latest")
          docker buildx imagetools create "${tags[@]}" $(printf "$IMAGE@sha256:%s " $(ls digests))
          digest=$(docker buildx imagetools inspect "$IMAGE:$VERSION" --format '{{json .Manifest.Digest}}' | tr -d '"')
          echo "digest=$digest" >> "$GITHUB_OUTPUT"
        env:
          VERSION: ${{ needs.jar.outputs.version }}
      - uses: actions/attest-build-provenance@v2
        with:
          subject-name: ${{ env.IMAGE }}
          subject-digest: ${{ steps.image.outputs.digest }}
          push-to-registry: true
      - uses: actions/attest-build-provenance@v2
        with:
          subject-path: release/*.jar
      - run: >-
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --title "$GITHUB_REF_NAME"
          --notes-file release/notes.md release/polyqueue-* release/SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
