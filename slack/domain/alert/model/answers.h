// The answers in an alert's record: their order, their bound, and how they are stored.
// decide/hold.h says which of them counts.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "crdt/document/edit.h"
#include "slack/domain/alert/model/scope.h"
#include "slack/domain/incident/model/pages.h"

namespace slack::alerts {

// The state of an alert when something was done about it. What is done covers neither a later
// firing, nor a higher severity, nor its becoming urgent.
struct AlertVersion {
  crdt::WallTime reported{};
  crdt::WallTime sent_start{};
  std::string severity{};
  bool is_quiet = false;

  static auto fields(auto& self) {
    return std::tie(self.reported, self.sent_start, self.severity, self.is_quiet);
  }
};

// An answer from a person, or through the sender's own protocol.
struct RecordedAnswer {
  AlertVersion version{};
  std::uint32_t number = 0;  // That of the answered page, or else one above all pages.
  Answer given{};
  crdt::WallTime renewed_at{};  // Of an acknowledgement.
  // These are set for an answer to a page: PageEntry::policy, whom the page was for, and the
  // `ack_timeout` that it had.
  std::optional<std::string> policy{};
  std::string target{};
  std::optional<std::chrono::seconds> timeout{};
  // These are for an answer to the alert itself: the policies that it covers, unless it is for any,
  // and whether one had an `ack_timeout`.
  std::optional<std::vector<std::string>> policies{};
  bool had_timeout = false;

  static auto fields(auto& self) {
    return std::tie(self.version, self.number, self.given, self.renewed_at, self.policy,
                    self.target, self.timeout, self.policies, self.had_timeout);
  }

  [[nodiscard]] bool acknowledges() const { return given.kind == Answer::Kind::kAcknowledge; }
  // Equal for an answer, its renewals and its repetitions.
  [[nodiscard]] std::string path() const;
};

// The earliest comes first. Every peer has the same order.
using RecordedAnswers = std::vector<RecordedAnswer>;

// For each policy, and for the alert as a whole. Only the latest answer decides, but late answers
// to the pages of an earlier firing or severity must not displace it.
inline constexpr std::size_t kAnswersKept = 8;

// Returns false if the list has the answer already, or if the answer is too old to be kept.
bool add_answer(RecordedAnswers& answers, RecordedAnswer answer);

[[nodiscard]] RecordedAnswers read_answers(const crdt::Document& document);
// Replaces the answer with the same path(), and removes those that are too old.
void write_answer(crdt::Edit& edit, const RecordedAnswer& answer);
// Whether the request has stored an answer in this record.
[[nodiscard]] bool has_answer_from(const crdt::Document& document, const crdt::RequestId& request);

}  // namespace slack::alerts
