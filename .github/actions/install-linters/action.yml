name: Install the linters
description: Installs ShellCheck at the version in scripts/linters.txt, with the runner's conda.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        "$CONDA/bin/conda" create -q -y -p "$RUNNER_TEMP/linters" --override-channels -c conda-forge --file scripts/linters.txt
        echo "$RUNNER_TEMP/linters/bin" >> "$GITHUB_PATH"
