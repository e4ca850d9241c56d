// One message to one contact, before it takes the form that its provider expects.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "slack/domain/oncall/contacts/contact.h"

namespace slack::oncall {

inline constexpr std::string_view kAcknowledgePath = "/paging/ack";
inline constexpr std::string_view kSignInPath = "/paging/sign-in";

// All texts but `markup` are plain. Users and alert senders control the title and the text.
struct Notification {
  struct Subject {
    std::string incident;  // Empty for alerts without one.
    std::string page;
    std::string service{};  // Set in that case.
  };

  struct Alert {
    std::string id;
    std::string title;
  };

  struct Link {
    std::string label;
    std::string url;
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
  std::string first_token{};  // If `token` is for several pages: a shorter one for the first.

  std::vector<Alert> alerts{};  // The first of the firing alerts that an answer covers.
  std::size_t alert_count = 0;
  bool is_urgent = true;  // Otherwise it has the provider's normal priority.
  bool is_back = false;   // Its alerts have returned, so it offers a maintenance window.

  // For a provider that shows markup: the title, and then the lines of the text.
  std::vector<std::string> markup{};
  // The Slack channel of the first subject. Both are empty if it has none.
  std::string installation{};
  std::string channel{};
  // The kind of a notice, or "" for a page. A notice has no subjects. It has a token only if that
  // renews an acknowledgement, and its `incident_url` can be any page of the console.
  std::string notice{};
  // Set in a revision if no subject needs an answer any more. It says why, in lines of markup.
  std::vector<std::string> endings{};

  // For each subject, which of its messages this is. Reports bring it back.
  std::string attempts{};
  // The sender's name, if it is cut off. Links carry it, so that a proxy takes the answer there.
  std::string peer{};
  std::optional<Link> second_site{};  // Its name and its address.

  // Names the subjects, for withdrawing all messages about exactly these.
  [[nodiscard]] std::string tag() const;

  // Whether the user has asked for this message in order to sign in.
  [[nodiscard]] bool is_only_sign_in() const { return signs_in && subjects.empty(); }

  [[nodiscard]] bool is_notice() const { return !notice.empty(); }
  [[nodiscard]] bool can_acknowledge() const {
    return is_notice() ? !token.empty() : !is_only_sign_in();
  }
  // The message's main link, and its label. A link that is too long leaves out `peer`.
  [[nodiscard]] std::string action_url(std::size_t chars_max = std::string::npos) const;
  [[nodiscard]] std::string action_label() const;
  // The main link, and for a page also the same at a second site.
  [[nodiscard]] std::vector<Link> actions() const;

  [[nodiscard]] std::string link(std::string_view path = kAcknowledgePath) const;
  // An address that the provider calls. It signs nobody in. See PageAnswers::report().
  [[nodiscard]] std::string callback(std::string_view path) const;
};

// Returns Notification::tag() for the ids of its pages.
[[nodiscard]] std::string tag_of_pages(std::vector<std::string> pages);

// Errors hold no address, no secret and no text of the page.
struct SendResult {
  std::string error{};         // Empty if the provider has accepted the message.
  bool permanent = false;      // The provider objects to this message or its recipient.
  std::string external_id{};   // For withdrawing, revising or polling the message.
  bool is_outage = false;      // The provider is down, and has not asked for a pause.
  bool is_final = false;       // It is permanent, and another peer would be refused too.
  bool awaits_report = false;  // The provider will report whether the message has arrived.
  // Three kinds of pause: for all peers, as the provider has asked; for this peer, which doubles
  // with each further refusal; and for this message on this peer.
  std::chrono::seconds retry_after{0};
  std::chrono::seconds backoff{0};
  std::chrono::seconds retry_in{0};
  bool may_be_brief = false;  // The first few retries do not wait for `retry_in`.

  // For an address that cannot work.
  [[nodiscard]] static SendResult bad_address(std::string error) {
    return {.error = std::move(error), .permanent = true, .is_final = true};
  }
  // For a refused login or an exhausted quota. Providers ban those who keep trying.
  [[nodiscard]] static SendResult bad_account(std::string error) {
    return {.error = std::move(error), .backoff = std::chrono::minutes(2)};
  }
};

using OnSendResult = std::function<void(const SendResult&)>;

}  // namespace slack::oncall
