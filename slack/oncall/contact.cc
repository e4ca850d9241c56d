#include "slack/oncall/contact.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "slack/oncall/values.h"
#include "slack/text/ascii.h"
#include "slack/text/comma_list.h"

namespace slack::oncall {
namespace {

constexpr std::size_t kContactsMax = 10;

bool consists_of(std::string_view text, std::string_view punctuation) {
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return is_letter(c) || is_digit(c) || punctuation.find(c) != std::string_view::npos;
  });
}

std::string read_word(const ValueReader& value, std::string_view what) {
  std::string word = value.text(1, 64);
  if (!consists_of(word, "-_")) {
    value.fail("expected " + std::string(what) + ", of letters, digits, - and _");
  }
  return word;
}

std::string read_contact_address(Channel channel, const ValueReader& value) {
  switch (channel) {
    case Channel::kNtfy:
      return read_word(value, "a topic without the server's address");
    case Channel::kPushover:
      return read_word(value, "a user key");
    case Channel::kEmail:
      return read_mail_address(value);
    case Channel::kSms:
    case Channel::kVoice:
      return read_phone_number(value);
    case Channel::kWebhook:
      // Its URL is the operator's, so that users cannot make Muster call any.
      return value.json() == true ? "" : read_word(value, "true or a label, not a URL");
    case Channel::kSlack:
    case Channel::kPagerDuty:
      break;
  }
  if (value.json() != true) value.fail("expected true");
  return {};
}

Contact read_contact(const ValueReader& item) {
  item.expect_keys({"after", "email", "ntfy", "pushover", "slack", "sms", "voice", "webhook"});
  Contact contact;
  std::size_t channels = 0;
  for (const Channel channel : kChannels) {
    if (!item[name_of(channel)].present()) continue;
    contact = {channel, read_contact_address(channel, item[name_of(channel)])};
    ++channels;
  }
  if (channels != 1) item.fail("expected exactly one of " + comma_list(kChannels, name_of));
  if (item["after"].present()) contact.after = read_delay(item["after"], std::chrono::seconds(0));
  return contact;
}

// In the order of Channel's enumerators.
constexpr std::array<ChannelTraits, kChannels.size() + 1> kChannelTraits{{
    // Slack's outages are rarely brief.
    {.name = "slack", .failure_grace = std::chrono::seconds(5)},
    {.name = "ntfy", .provider = &PagingSettings::ntfy, .config_key = "ntfy"},
    {.name = "pushover", .provider = &PagingSettings::pushover, .config_key = "pushover"},
    {.name = "email", .provider = &PagingSettings::email, .config_key = "email"},
    {.name = "sms", .provider = &PagingSettings::twilio, .config_key = "twilio"},
    {.name = "voice", .provider = &PagingSettings::twilio, .config_key = "twilio"},
    {.name = "webhook", .provider = &PagingSettings::webhook, .config_key = "webhook"},
    {.name = "pagerduty",
     .provider = &PagingSettings::pagerduty,
     .config_key = "pagerduty",
     .opens_alert = true,
     .withdrawn_within = std::chrono::days(30),
     .withdrawal_attempts = 10,
     .failure_advice = "Check paging.pagerduty and the service's routing key"},
}};

}  // namespace

const ChannelTraits& traits_of(Channel channel) {
  return kChannelTraits.at(static_cast<std::size_t>(channel));
}

const ChannelTraits& traits_of(std::string_view channel_name) {
  static constexpr ChannelTraits kUnknown{};
  for (const ChannelTraits& traits : kChannelTraits) {
    if (traits.name == channel_name) return traits;
  }
  return kUnknown;
}

std::string name_of(Channel channel) { return std::string(traits_of(channel).name); }

const PagingSettings::Provider* provider_of(const PagingSettings& settings, Channel channel) {
  const auto provider = traits_of(channel).provider;
  return provider == nullptr ? nullptr : &(settings.*provider);
}

std::string outbox_key(Channel channel) { return std::string(kOutboxKeyPrefix) + name_of(channel); }

std::string read_phone_number(const ValueReader& value) {
  std::string number = value.text(1, 40);
  std::erase_if(
      number, [](char c) { return std::string_view(" -.()/").find(c) != std::string_view::npos; });
  const bool valid = number.size() >= 8 && number.size() <= 16 && number[0] == '+' &&
                     number[1] != '0' && std::all_of(number.begin() + 1, number.end(), is_digit);
  if (!valid)
    value.fail(R"(expected a phone number with its country code, such as "+15005550001")");
  return number;
}

std::string read_mail_address(const ValueReader& value) {
  std::string address = value.text(1, 254);
  const std::size_t at = address.find('@');
  if (at == std::string::npos || !consists_of(address.substr(0, at), ".!#$%&'*+/=?^_{|}~-") ||
      !consists_of(address.substr(at + 1), ".-")) {
    value.fail(R"(expected an e-mail address without a name, such as "ann@example.com")");
  }
  return address;
}

Pageable read_pageable(const ValueReader& root) {
  root.expect_keys({"contacts", "deactivated"});
  Pageable person;
  if (root["contacts"].present()) {
    for (const ValueReader& item : root["contacts"].items(0, kContactsMax)) {
      const Contact contact = read_contact(item);
      if (std::ranges::count(person.contacts, contact) == 0) person.contacts.push_back(contact);
    }
  }
  if (root["deactivated"].present()) person.deactivated = read_instant(root["deactivated"]);
  return person;
}

nlohmann::json to_json(const std::vector<Contact>& contacts) {
  nlohmann::json list = nlohmann::json::array();
  for (const Contact& contact : contacts) {
    list.push_back(
        {{name_of(contact.channel),
          contact.address.empty() ? nlohmann::json(true) : nlohmann::json(contact.address)},
         {"after", delay_text(contact.after)}});
  }
  return list;
}

}  // namespace slack::oncall
