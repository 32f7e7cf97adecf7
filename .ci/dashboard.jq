# Checks the dashboard's settings, and prints $tests with the dashboard's queries in place of their names.

# The values of the dashboard's variables for each network of the tests.
def networks: {healthy: {job: "testnet-rpc", namespace: "chain"}, broken: {job: "hosts", namespace: ""}};

def replace($old; $new): split($old) | join($new);

def queries:
  .panels[] | .title as $title | .targets[] | . as $query | networks | to_entries[] | .value as $chosen
  | {
      name: "<\(.key)/\($title)/\($query.refId)>",
      expr: ($query.expr | replace("$job"; $chosen.job) | replace("$namespace"; $chosen.namespace))
    };

def faults:
  (queries | .name | select(. as $name | $tests | contains("- expr: \($name)\n") | not) | "no test has the query \(.)"),
  (.templating.list[] | select(.includeAll or .multi) | "the variable \(.name) can select several networks"),
  (.panels[] | .title as $title | (
    (select(any(.targets[].expr; test("\\b(up|time_node_\\w+)\\b(?!\\{namespace=~\"\\$namespace\",job=~\"\\$job\"\\})")))
      | "reads the series of other networks"),
    (select(.type != "timeseries" and any(.targets[]; .instant | not)) | "needs instant queries, or it shows old samples"),
    (select(.type == "table" and any(.targets[]; .format != "table")) | "needs the format table"),
    (select(.type == "stat" and (.fieldConfig.defaults | .thresholds // .color | not)) | "turns red at Grafana's default of 80"),
    (select(any(.targets[].legendFormat // ""; contains("{{pod}}") and (contains("{{instance}}") | not))) | "has no legend for hosts")
  ) | "the panel \"\($title)\" \(.)");

([faults] | select(length > 0) | join("\n") + "\n" | halt_error(1)),
reduce queries as $query ($tests; replace($query.name; "round(\($query.expr), 0.001)" | tojson))
