# For .ci/mutants: compares PIT's XML reports with the list of accepted survivors, which is the first file.
# Prints the survivors and the score, and exits with 1 if the list does not account for one.

function element(name,    text) {
    text = $0
    sub(".*<" name ">", "", text)
    sub("</" name ">.*", "", text)
    return text
}

NR == FNR {
    if (/^\[.*\]$/) {
        kind = substr($0, 2, length($0) - 2)
        kinds[++kindCount] = kind
    } else if (!/^(#|$)/) {
        # Each of the mutators is "NAME" or "NAME*COUNT".
        for (i = split($2, mutators, ","); i > 0; i--) {
            count = split(mutators[i], parts, "*") == 2 ? parts[2] : 1
            key = $1 " " parts[1]
            for (; count > 0; count--) kindOf[key, ++accepted[key]] = kind
        }
    }
    next
}

FNR == 1 {
    area = FILENAME
    sub("/[^/]*$", "", area)
    sub(".*/", "", area)
    areas[++areaCount] = area
}

/^<mutation / {
    class = element("sourceFile")
    sub(/\.java$/, "", class)
    mutated[class] = 1
    total[area]++
    if (/^<mutation detected='true'/) {
        killed[area]++
        next
    }
    # A lambda counts as part of its method.
    method = element("mutatedMethod")
    gsub(/^lambda\$|\$[0-9]+$/, "", method)
    sub(/^&lt;init&gt;$/, "new", method)
    mutator = element("mutator")
    gsub(/.*\.|RemoveConditionalMutator_|(MethodCall|Return(Val)?s)?Mutator$/, "", mutator)
    sub(/^(Boolean|Conditionals)/, "", mutator)
    key = class "." method " " mutator
    survivors[++survivorCount] = key
    where[survivorCount] = sprintf("%s.java:%d, %s%s", class, element("lineNumber"), element("description"),
        /status='NO_COVERAGE'/ ? " (no test reaches it)" : "")
    number[survivorCount] = ++found[key]
}

END {
    for (i = 1; i <= survivorCount; i++) {
        key = survivors[i]
        if (number[i] <= accepted[key]) ofKind[kindOf[key, number[i]]]++
        else unlisted++
        if (found[key] <= accepted[key]) printf "accepted  %s: %s\n", key, where[i]
        else failures = failures sprintf("SURVIVED  %s (%d, of which %d listed): %s\n", key, found[key], accepted[key], where[i])
    }
    printf "%s", failures
    for (key in accepted) {
        class = key
        sub(/\..*/, "", class)
        if (class in mutated && found[key] < accepted[key]) printf "outdated  %s: %d listed, %d survived\n", key, accepted[key], found[key]
    }
    print ""
    for (i = 1; i <= areaCount; i++) {
        printf "%-13s %4d of %4d mutants killed\n", areas[i], killed[areas[i]], total[areas[i]]
        allKilled += killed[areas[i]]
        all += total[areas[i]]
    }
    printf "%-13s %4d of %4d mutants killed (%d %%). The survivors:\n", "all", allKilled, all, all ? 100 * allKilled / all : 100
    for (i = 1; i <= kindCount; i++) printf "%18d %s\n", ofKind[kinds[i]], kinds[i]
    if (unlisted) {
        printf "%18d not listed. Kill each with a test, or give the reason in %s.\n", unlisted, ARGV[1]
        exit 1
    }
}
