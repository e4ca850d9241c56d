// The ways to reach a person. Addresses are private: keep them out of events, logs and errors.
#pragma once

#include <array>
#include <chrono>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "crdt/base/instant.h"
#include "slack/feature/settings.h"
#include "slack/json/read_value.h"

namespace slack::oncall {

enum class Channel { kSlack, kNtfy, kPushover, kEmail, kSms, kVoice, kWebhook, kPagerDuty };

// The channels of people's contacts.
inline constexpr std::array kChannels{Channel::kSlack,  Channel::kNtfy, Channel::kPushover,
                                      Channel::kEmail,  Channel::kSms,  Channel::kVoice,
                                      Channel::kWebhook};

// The ways in which the channels differ, apart from the calls to their providers.
struct ChannelTraits {
  std::string_view name;
  // The provider's settings, and their key below "paging" in the configuration. Slack has none.
  PagingSettings::Provider PagingSettings::*provider = nullptr;
  std::string_view config_key{};
  // A message opens an alert at the provider, which stays open until Muster resolves it. Each page
  // therefore gets a message of its own.
  bool opens_alert = false;
  // Limits for withdrawing a message when its page ends. The time counts from the sending.
  std::chrono::hours withdrawn_within{1};
  int withdrawal_attempts = 1;
  // How long a step still waits for a route that fails. Every peer has tried it by then.
  std::chrono::seconds failure_grace{30};
  // What `muster doctor` advises after a failure.
  std::string_view failure_advice =
      "Check the contact, the provider and its settings, then send a test page";
};

[[nodiscard]] const ChannelTraits& traits_of(Channel channel);
// Returns the default traits for a channel that only a later release knows.
[[nodiscard]] const ChannelTraits& traits_of(std::string_view channel_name);

// The channel's key in a contact, such as "sms".
[[nodiscard]] std::string name_of(Channel channel);
// Returns nullptr for Slack.
[[nodiscard]] const PagingSettings::Provider* provider_of(const PagingSettings& settings,
                                                          Channel channel);
// The document of the channel's outbox.
[[nodiscard]] std::string outbox_key(Channel channel);
inline constexpr std::string_view kOutboxKeyPrefix = "paging/outbox/";

struct Contact {
  Channel channel = Channel::kSlack;
  std::string address{};          // Empty for Slack. Optional for a webhook.
  std::chrono::seconds after{0};  // From the start of the step.

  bool operator==(const Contact&) const = default;
};

// An entry of `people`.
struct Pageable {
  std::vector<Contact> contacts{};
  std::optional<crdt::WallTime> deactivated{};
};

[[nodiscard]] Pageable read_pageable(const ValueReader& root);
[[nodiscard]] nlohmann::json to_json(const std::vector<Contact>& contacts);

// Both return the address in its usual form, or report an error to `value`.
[[nodiscard]] std::string read_phone_number(const ValueReader& value);
[[nodiscard]] std::string read_mail_address(const ValueReader& value);

}  // namespace slack::oncall
