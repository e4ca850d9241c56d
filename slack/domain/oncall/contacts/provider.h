// A provider is one way to reach a person, such as SMS. See docs/design/paging.md.
//
// Each is a value that its own file defines, and slack/providers.cc lists them. Functions that are
// null stand for something that the provider cannot do.
#pragma once

#include <chrono>
#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "slack/domain/oncall/contacts/notification.h"
#include "slack/domain/oncall/contacts/page_answers.h"
#include "slack/domain/oncall/contacts/provider_settings.h"
#include "slack/runtime/feature/context.h"
#include "slack/runtime/feature/route.h"
#include "slack/runtime/feature/settings_table.h"
#include "slack/runtime/hooks/hooks.h"

namespace slack::oncall {

// The providers that other code has to name.
inline constexpr std::string_view kDirectMessages = "slack";  // Everyone has this contact.
inline constexpr std::string_view kEmail = "email";           // Single sign-on matches it.
inline constexpr std::string_view kPagerDuty = "pagerduty";   // A policy can name a service.

// The mailbox for incoming alerts has a section, and is no provider of pages.
inline constexpr std::string_view kMailboxSection = "mailbox";

// Returns a section below "paging", whose fields are those of ProviderSettings. Several providers
// can share one.
[[nodiscard]] ConfigSection provider_section(std::string_view name, std::vector<Setting> settings,
                                             ConfigSection::Load load = {});
// Rows whose values are in ProviderSettings::more, under their names.
[[nodiscard]] Setting provider_text(const std::string& name, unsigned traits,
                                    const char* fallback = "");
[[nodiscard]] Setting provider_number(const std::string& name, std::size_t fallback,
                                      std::size_t min, std::size_t max, unsigned traits);
// An entry of ProviderSettings::secrets.
[[nodiscard]] SettingField provider_secret(const std::string& key);

// The row of PagingSettings::public_url.
[[nodiscard]] Setting links_url_setting();

struct Provider {
  // The key in a contact. Pages and outboxes store it, so it must never change.
  std::string_view name;

  // --- Addresses ---

  // Returns a contact's address in its usual form. Null if people cannot have such a contact.
  std::string (*read_address)(const ValueReader&) = nullptr;
  // Whether only the address's owner can read its messages, so that they may sign that person in.
  bool (*is_personal)(std::string_view address) = nullptr;
  std::string_view sign_in_method{};    // What the sign-in page offers: "email", "sms" or "push".
  std::string_view sign_in_provider{};  // Another provider, which sends links to these addresses.

  // Its addresses are those of rooms. See slack/domain/oncall/contacts/room.h.
  bool is_room = false;

  // --- Settings ---

  const ConfigSection* section = nullptr;
  const ConfigSection* alternative = nullptr;       // Replaces `section` if it is set up.
  bool (*is_available)(FeatureContext&) = nullptr;  // Without a section. Null if always.
  // For a provider whose addresses need settings that its section may lack.
  bool (*knows_address)(const ProviderSettings&, std::string_view address) = nullptr;
  // What `muster doctor` advises after a failure.
  std::string_view failure_advice =
      "Check the contact, the provider and its settings, then send a test page";

  // --- Sending ---

  // Makes one attempt, and calls `on_result` later. REQUIRED.
  void (*send)(FeatureContext&, const Notification&, OnSendResult on_result) = nullptr;
  // For messages that cost money: how many one person may get in 15 minutes.
  std::size_t (*cap)(const ProviderSettings&) = nullptr;
  std::size_t requests_max = 4;      // At one time, from one peer.
  bool limits_each_address = false;  // A pause then holds only for the address that caused it.
  // How long a step still waits for a message that fails. Every peer has tried it by then.
  std::chrono::seconds failure_grace{30};
  // A message opens an alert at the provider, which stays open until Muster withdraws it. Each page
  // therefore gets a message of its own.
  bool opens_alert = false;
  // It has no quiet form, so its contacts are by default only for urgent pages.
  bool rings = false;
  // It can ring a muted phone, or passes the page to a program that may.
  bool rings_muted_phone = false;
  bool takes_notices = true;        // See Notification::notice.
  bool is_read_by_program = false;  // That may ring for anything, so it gets no personal notices.

  // --- Withdrawing a message that has an external id, when its page ends ---

  HttpCall (*withdrawal)(const ProviderSettings&, const Contact&, const std::string& tag,
                         const std::string& external_id) = nullptr;
  std::chrono::hours withdrawn_within{1};  // From the sending.
  int withdrawal_attempts = 1;

  // --- Revising such a message, when its pages end or their incident gets a channel ---

  // Like `send`, but replaces the message. Returns false, and does nothing, if it would have to
  // wait for a rate limit.
  bool (*revise)(FeatureContext&, const Notification&, const std::string& external_id,
                 OnSendResult on_result) = nullptr;

  // --- Asking whether such a message has been acknowledged in the provider's app ---
  // Each of these messages is polled and withdrawn, and not only a contact's latest.

  HttpCall (*poll)(const ProviderSettings&, const std::string& external_id) = nullptr;
  bool (*is_acknowledged)(const HttpResult& polled) = nullptr;
  std::chrono::minutes polled_for{0};  // From the sending.

  // --- Requests from the provider. Both listeners take them, and a handler checks the sender. ---

  using Handler =
      std::function<RouteResponse(const AppSettings&, const RouteRequest&, PageAnswers&)>;
  using Bind = std::function<RouteHandler(const Handler&)>;
  std::vector<Route> (*routes)(const Bind&) = nullptr;
  // Returns the request that tells the provider where these routes are, if it should be made.
  std::optional<HttpCall> (*registration)(const AppSettings&,
                                          const std::string& base_url) = nullptr;

  // Returns `section` or `alternative`, whichever is in use.
  [[nodiscard]] const ConfigSection* section_in(const AppSettings& app) const;
  [[nodiscard]] bool has_section(std::string_view key) const;
  // Those of provider_names() that can carry its messages.
  [[nodiscard]] std::set<std::string> carriers() const;
  // Returns empty settings for a provider without a section.
  [[nodiscard]] const ProviderSettings& settings_in(const AppSettings& app) const;
  // The document of its outbox.
  [[nodiscard]] std::string outbox_key() const;
};

// In an outbox: why the provider has refused Provider::registration, until it accepts one.
inline constexpr std::string_view kUnregisteredPath = "unregistered";

// All providers. Pointers to them are stable, and compare in the order of this list.
[[nodiscard]] const std::vector<Provider>& providers();
// Returns nullptr for a name that only a later release knows.
[[nodiscard]] const Provider* find_provider(std::string_view name);
[[nodiscard]] std::vector<const ConfigSection*> provider_sections();
// The names of the providers' sections, and kDirectMessages. Each can fail on its own.
[[nodiscard]] std::set<std::string> provider_names();
// Those that people can have as contacts.
[[nodiscard]] std::vector<const Provider*> contact_providers();

// Whether the settings have what the contact needs. A provider without a section needs none.
[[nodiscard]] bool is_set_up(const AppSettings& settings, const Contact& contact);
// Whether this peer has the settings to send through the provider, or to the contact.
[[nodiscard]] bool can_send(FeatureContext& context, const Provider& provider);
[[nodiscard]] bool can_send(FeatureContext& context, const Contact& contact);
[[nodiscard]] bool is_personal(const Contact& contact);

}  // namespace slack::oncall
