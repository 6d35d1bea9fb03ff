# Looks for faults with new seeds every week, because the tests use only fixed ones. The title of a job's last step is the
# command that repeats it.
name: fresh seeds
on:
  schedule:
    - cron: "23 2 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    strategy:
      fail-fast: false
      matrix:
        # Each command ends with the option that takes the seed.
        command:
          - simulate -- --seeds 20000 --from
          - fuzz -- --seed
          - year -- --seed
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: echo "SEED=$(shuf -i 1-1000000000 -n 1)" >> "$GITHUB_ENV"
      - run: npm run ${{ matrix.command }} ${{ env.SEED }}
