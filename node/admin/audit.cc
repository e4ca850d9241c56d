#include "node/admin/audit.h"

#include <utility>

#include "node/audit/query.h"
#include "node/audit/writer.h"

namespace node {

crdt::Result<std::uint64_t> apply_audited(AdminContext& context, const AdminRequest& request,
                                          crdt::Change change, const slack::AuditEvent& event) {
  const AuditWriter writer(context.config.name, request.http, request.caller);
  const AuditEntry entry = writer.entry(event, context.now.wall, context.repository);
  change.records.push_back(audit_record(entry));
  auto row = context.apply(std::move(change));
  if (row) context.effects.notices.push_back(writer.log_line(entry));
  return row;
}

std::uint64_t record_audit(AdminContext& context, const AdminRequest& request,
                           const slack::AuditEvent& event) {
  return AuditWriter(context.config.name, request.http, request.caller)
      .write(event, context.now.wall, context.repository, *context.peer, context.effects);
}

void serve_audit(AdminContext& context, const AdminRequest& request) {
  const auto query = parse_audit_query(request.query);
  if (!query) return refuse(context, request, 400, query.error().message);
  const auto page = read_audit_page(context.repository, *query);
  if (!page) return refuse(context, request, 503, page.error().message);
  nlohmann::json body = {{"entries", nlohmann::json::array()}};
  for (const AuditEntry& entry : page->entries) {
    body["entries"].push_back(describe_audit_entry(entry));
  }
  if (!page->next.empty()) body["next"] = page->next;
  answer(context, request, body);
}

}  // namespace node
