#include "node/admin/config_watch.h"

#include "node/admin/config_key.h"
#include "node/admin/streams.h"
#include "slack/base/json/exact_json.h"
#include "slack/runtime/feature/documents.h"

namespace node {
namespace {

FeedMessage config_message(std::string_view document_key, const crdt::Document& document) {
  nlohmann::json data =
      describe_config(document_key.substr(slack::documents::kShared.prefix.size()), document);
  for (const auto& [replica, counter] : document.version().entries()) {
    data["version_vector"][crdt::to_hex(crdt::big_endian(replica.value))] = counter;
  }
  return {slack::read_entry(document) ? kSetMessage : kDeleteMessage, slack::exact_json_text(data)};
}

crdt::Result<std::vector<FeedMessage>> read_config_change(FeedSource& source,
                                                          const std::string& key,
                                                          std::uint64_t seq) {
  const auto touched = source.repository.last_touched(key);
  if (!touched) return touched.error();
  // A later row reports the key, or a repair found that no peer has it.
  if (*touched > seq || *touched == 0) return std::vector<FeedMessage>();
  auto found = source.formatted.find(key);
  if (found == source.formatted.end()) {
    const auto document = source.repository.copy_of(key);
    if (!document) return document.error();
    found = source.formatted.emplace(key, config_message(key, *document)).first;
  }
  return std::vector{found->second};
}

}  // namespace

void serve_watch(AdminContext& context, const AdminRequest& request) {
  const std::string_view prefix = request.query.at("prefix");
  if (const auto valid = check_config_prefix(prefix); !valid) {
    return refuse(context, request, 400, valid.error().message);
  }
  const auto read = [role = request.caller.role](FeedSource& source, const std::string& key,
                                                 std::uint64_t seq) {
    return may_read_config(role, key) ? read_config_change(source, key, seq)
                                      : std::vector<FeedMessage>();
  };
  context.streams.open(context, request,
                       {Feed::Kind::kDocuments, config_document_key(prefix), {}, read}, true);
}

}  // namespace node
