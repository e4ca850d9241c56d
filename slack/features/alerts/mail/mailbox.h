// Decides when this peer reads the mailbox, stores its messages as alerts, and raises an alert if
// no peer can read it. See docs/design/alerts.md.
//
// The document "mailbox/<hash of the server, user and folder>" has these leaves:
//
//   since   when Muster first tried to read it. Older mail is left alone.
//   read    the time of a recent pass that has succeeded
//   error   why the latest pass has failed
#pragma once

#include <optional>
#include <string>

#include "slack/features/alerts/front/intake_setup.h"
#include "slack/features/alerts/mail/folder.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/worker.h"

namespace slack::alerts {

inline constexpr std::string_view kMailboxPath = "/api/v1/mailbox";
inline constexpr std::string_view kMailboxTestPath = "/api/v1/mailbox/test";

class Mailbox final : public work::Ticker {
 public:
  explicit Mailbox(IntakeSetup& setup) : setup_(setup), context_(setup.context()) {}

  [[nodiscard]] std::optional<crdt::Instant> tick() override;
  [[nodiscard]] RouteResponse serve_status();
  // Tries the settings from this peer, after any pass that is running.
  void serve_test(const Respond& respond);

 private:
  void adopt(const oncall::ProviderSettings& settings);
  void start_test();
  // Returns "" unless the mailbox names a service that does not exist.
  [[nodiscard]] std::string service_error();
  void start_pass_if_due();
  [[nodiscard]] crdt::Result<void> store(std::string_view message);
  void end_pass(const MailPass& pass);
  // An empty `error` resolves the alert.
  void report_outage(const std::string& error);
  [[nodiscard]] crdt::Document status() const;

  IntakeSetup& setup_;
  FeatureContext& context_;
  std::optional<MailFolder> folder_;
  std::string key_;
  std::chrono::seconds every_{0};
  crdt::Instant next_pass_;
  crdt::Instant ended_at_;         // Of this peer's latest pass.
  std::chrono::seconds pause_{0};  // From then, if the server has refused that pass.
  Respond waiting_test_;
  // The value of the leaf `read`, and when it last changed here. No clocks are compared.
  std::string mark_;
  crdt::Instant marked_at_;
  bool is_own_mark_ = false;
  std::string error_;  // Of this peer's latest pass.
};

// For `muster doctor`. Takes the response of serve_status().
[[nodiscard]] Findings check_mailbox_status(const nlohmann::json& response);

}  // namespace slack::alerts
