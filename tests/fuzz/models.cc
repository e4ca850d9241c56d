// Files for `muster apply`, model definitions and stored shares.
#include "node/admin/apply_plan.h"
#include "slack/base/json/json_file.h"
#include "slack/domain/incident/fold/stats.h"
#include "tests/support/fuzz_target.h"

FUZZ_TARGET(models) {
  using namespace slack::incident;
  if (const auto file = slack::parse_json_file(bytes)) {
    const auto plan = node::plan_apply(*file, {}, true);
    CHECK(plan || plan.error().message.starts_with('$'));
    node::StoredSettings stored;
    if (plan) {
      for (const node::PlannedChange& change : plan->changes)
        stored[change.key] = {slack::json_text(change.after)};
      CHECK(node::plan_apply(*file, stored, true).value().changes.empty());
    }
  }
  const auto model = parse_model("name", bytes);
  CHECK(model || model.error().message.starts_with('$'));
  if (model) {
    Totals totals;
    add_fact(*model, {.type = *model->events.begin(), .since_declared = 5}, totals);
    const Table table = to_table(*model, totals);
    CHECK(table.rows.size() <= 1 && !to_csv(table).empty());
  }
  if (const auto totals = crdt::decode_monoid<Totals>(bytes)) {
    CHECK(crdt::decode_monoid<Totals>(crdt::encode_monoid(*totals)) == totals);
  }
  Stats stats;
  if (stats.add(bytes, 0)) CHECK(to_table(stats).rows.size() == stats.severities.groups().size());
}
