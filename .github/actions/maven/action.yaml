name: Maven
description: Puts the Maven that the build requires in PATH. The runner's own, which may be older, fetches it.
runs:
  using: composite
  steps:
    - shell: bash
      working-directory: ${{ runner.temp }}
      env:
        VERSION: 3.10.3
      run: |
        mvn -B -ntp -q dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        tar -xzf "apache-maven-$VERSION-bin.tar.gz"
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
