#include "node/admin/import.h"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <utility>

#include "node/admin/audit.h"
#include "node/state/export.h"
#include "slack/base/json/exact_json.h"

namespace node {
namespace {

std::string import_entry_error(std::size_t index, const std::string& cause) {
  return "entry " + std::to_string(index + 1) + " of lines: " + cause;
}

// Returns nothing after refusing the request.
std::optional<std::deque<ExportLine>> read_import_lines(AdminContext& context,
                                                        const AdminRequest& request) {
  std::deque<ExportLine> lines;
  const auto reject = [&](int status, const std::string& cause, const char* advice = "") {
    refuse(context, request, status,
           import_entry_error(lines.size(), cause) + "; nothing was imported" + advice);
    return false;
  };
  gossip::Roster roster = context.peer->roster();  // Learns the keys of imported rotations.
  const auto take = [&](const nlohmann::json& line) {
    if (lines.size() == kImportLinesMax) {
      return reject(413,
                    "a request can have at most " + std::to_string(kImportLinesMax) + " lines");
    }
    auto read = parse_export(line);
    if (!read) return reject(400, read.error().message);
    const auto* record = std::get_if<crdt::Record>(&*read);
    const auto fault =
        record == nullptr ? std::nullopt : roster.validate(*record, gossip::Signers::kKnown);
    if (fault) return reject(400, *fault, ". Use --channels-only to import only the channels");
    if (record != nullptr && gossip::is_rotation(*record)) roster.insert(*record);
    lines.push_back(std::move(*read));
    return true;
  };
  const slack::JsonItems end = slack::read_json_items(request.http.body, "lines", take);
  if (end == slack::JsonItems::kDone) return lines;
  if (end == slack::JsonItems::kTooMany) {
    reject(413,
           "it exceeds the limit of " + std::to_string(slack::kJsonValuesMax) + " JSON values");
  } else if (end == slack::JsonItems::kInvalid) {
    refuse(context, request, 400,
           "the body " +
               slack::json_limit_exceeded(request.http.body, SIZE_MAX)
                   .value_or(
                       "must be one JSON object, {\"lines\": [...]}, with the lines of an export"));
  }
  return std::nullopt;
}

}  // namespace

void serve_import(AdminContext& context, const AdminRequest& request) {
  if (const auto why = why_unwritable(context); !why.empty()) {
    return refuse(context, request, 503, why);
  }
  const auto concern = parse_write_concern(request.query, 1 + context.peer->holders(0).size());
  if (!concern) return refuse(context, request, 400, concern.error().message);
  auto lines = read_import_lines(context, request);
  if (!lines) return;
  const std::size_t count = lines->size();
  std::size_t changed = 0;
  std::string error;
  for (std::size_t i = 0; i < count && error.empty(); ++i) {
    const auto imported = import_line(context.repository, std::move(lines->front()));
    lines->pop_front();
    if (!imported) error = import_entry_error(i, imported.error().message);
    if (!imported || imported->seq == 0) continue;
    ++changed;
    context.peer->relay(imported->seq, imported->change);
  }
  if (changed > 0) {
    record_audit(context, request,
                 {"data.import",
                  "store",
                  {{"lines", std::to_string(count)},
                   {"changed", std::to_string(changed)},
                   {"incomplete", error.empty() ? "" : "true"}}});
  }
  if (!error.empty()) {
    return refuse(context, request, 409,
                  error + "; the earlier entries were imported, and importing them again is safe");
  }
  context.answer_when_replicated(request, context.repository.head(), *concern,
                                 {{"lines", count}, {"changed", changed}});
}

}  // namespace node
