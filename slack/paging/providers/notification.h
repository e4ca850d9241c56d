// One message to one contact, before it takes the form that its provider expects.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "slack/oncall/contact.h"
#include "slack/paging/scope.h"

namespace slack::paging {

inline constexpr std::string_view kAcknowledgePath = "/paging/ack";
inline constexpr std::string_view kSignInPath = "/paging/sign-in";
inline constexpr std::string_view kTextReplyPath = "/paging/twilio/sms";
inline constexpr std::string_view kKeyPressPath = "/paging/twilio/call";
inline constexpr std::string_view kDeliveryReportPath = "/paging/twilio/status";

// A peer whose connections hang hands over to the next one after this time.
inline constexpr std::chrono::seconds kProviderTimeout{8};

// All texts are plain. Users and alert senders control `title` and `text`.
struct Notification {
  struct Subject {
    std::string incident;
    std::string page;
  };

  std::string id;  // The same for every attempt, on every peer.
  std::string user;
  Contact contact;
  std::string route{};
  std::string title{};  // One line.
  std::string text{};
  std::vector<Subject> subjects{};  // None for a test, and several for a bundle.
  std::string incident_url{};
  std::string base_url{};  // Of the paths above.
  std::string token{};     // Acknowledges the subjects.
  std::string code{};      // Does the same in a reply by SMS.
  bool signs_in = false;   // The token also signs the user in.
  // Replaces a token that signs in, in addresses that the provider calls and proxies may log.
  std::string report_token{};

  // Whether the user has asked for this message in order to sign in.
  [[nodiscard]] bool is_only_sign_in() const { return signs_in && subjects.empty(); }

  [[nodiscard]] std::string link(std::string_view path = kAcknowledgePath) const {
    return base_url + std::string(path) + "?t=" + token;
  }
};

// Whether only the contact's owner can read its messages, so that they may sign that person in.
[[nodiscard]] bool is_personal(const Contact& contact);

// Shortens text to at most `bytes_max` bytes of valid UTF-8, ending with "..." if it was longer.
[[nodiscard]] std::string cut_to_bytes(std::string_view text, std::size_t bytes_max);

// Encodes a form. Fields without a value are left out.
[[nodiscard]] HttpCall form_call(
    std::string url, const std::vector<std::pair<std::string_view, std::string>>& fields);

}  // namespace slack::paging
