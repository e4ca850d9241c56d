#include "node/audit/writer.h"

#include <string_view>

#include "crdt/base/check.h"
#include "node/audit/text.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"

namespace node {
namespace {

std::string bounded_audit_text(std::string_view text, std::size_t bytes_max) {
  std::string valid = slack::to_valid_utf8(text);
  if (valid.size() <= bytes_max) return valid;
  constexpr std::string_view kCut = "...";
  std::size_t end = bytes_max - kCut.size();
  while ((static_cast<unsigned char>(valid[end]) & 0xC0) == 0x80) --end;
  return valid.erase(end).append(kCut);
}

}  // namespace

AuditWriter::AuditWriter(const std::string& peer_name, const HttpRequest& http,
                         const slack::Caller& caller)
    : peer_name_(peer_name),
      request_(http.uuid),
      token_name_(caller.name),
      slack_user_(caller.user),
      reported_user_(bounded_audit_text(slack::trim(http.reported_user), kAuditUserBytesMax)) {}

AuditEntry AuditWriter::entry(const slack::AuditEvent& event, crdt::WallTime now,
                              const crdt::ReadView& repository) const {
  const std::string& user = event.slack_user.empty() ? slack_user_ : event.slack_user;
  AuditEntry entry{audit_id(now, repository.epoch(), repository.head() + 1),
                   now,
                   peer_name_,
                   to_string(request_),
                   user.empty() ? token_name_ : user,
                   user.empty() ? "token" : "slack",
                   user.empty() ? reported_user_ : "",
                   std::string(event.action),
                   bounded_audit_text(event.target, kAuditTextBytesMax),
                   {}};
  for (const auto& [name, value] : event.details) {
    if (!value.empty()) entry.details[name] = bounded_audit_text(value, kAuditTextBytesMax);
  }
  return entry;
}

LogLine AuditWriter::log_line(const AuditEntry& entry) const {
  return {Level::kInfo, request_, audit_log_line(entry)};
}

std::uint64_t AuditWriter::write(const slack::AuditEvent& event, crdt::WallTime now,
                                 crdt::Repository& repository, gossip::Peer& peer,
                                 Effects& effects) const {
  const AuditEntry made = entry(event, now, repository);
  const crdt::Change change{{}, {audit_record(made)}};
  const auto outcome = repository.apply(change);
  CHECK(outcome);  // Only a document can be unreadable or full.
  if (outcome->seq != 0) peer.push(outcome->seq, change);
  effects.notices.push_back(log_line(made));
  return repository.head();
}

}  // namespace node
