// Inputs of the admin API: audit records and queries, and the streamed body of POST /import.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "node/audit/query.h"
#include "node/audit/text.h"
#include "node/core/display_text.h"
#include "slack/base/json/exact_json.h"
#include "tests/support/fuzz_target.h"

namespace {

// An edited import can put anything into an audit record.
void check_audit_inputs(crdt::BytesView bytes) {
  if (const auto form = slack::Form::parse(bytes)) {
    const auto query = node::parse_audit_query(*form);
    CHECK(!query || (query->limit > 0 && query->limit <= node::kAuditPageMax));
  }
  CHECK(std::ranges::none_of(node::audit_word(bytes), node::is_control));
  const crdt::Bytes key = crdt::record_key(node::kAuditKind, node::audit_id({}, {1}, 1));
  const auto entry = node::read_audit_record(key, bytes);
  if (!entry) return;
  const crdt::Record again = node::audit_record(*entry);
  CHECK(again.key == key);
  CHECK(std::ranges::none_of(node::audit_log_line(*entry), node::is_control));
}

// Reading an array item by item must agree with parsing the whole text.
void check_json_items(crdt::BytesView bytes) {
  nlohmann::json items = nlohmann::json::array();
  const slack::JsonItems end = slack::read_json_items(bytes, "lines", [&](const auto& item) {
    items.push_back(item);
    return true;
  });
  const nlohmann::json whole = slack::parse_exact_json(bytes).value_or(nlohmann::json());
  const nlohmann::json& lines = slack::child(whole, "lines");
  CHECK((end == slack::JsonItems::kDone) == lines.is_array());
  if (!lines.is_array()) return;
  // If the key is repeated, the earlier arrays are visited too.
  CHECK(items.size() >= lines.size());
  CHECK(std::equal(lines.rbegin(), lines.rend(), items.rbegin()));
}

}  // namespace

FUZZ_TARGET(admin) {
  check_audit_inputs(bytes);
  check_json_items(bytes);
}
