#include "slack/domain/oncall/contacts/notification.h"

#include <algorithm>

#include "crdt/base/request_id.h"
#include "slack/base/text/form.h"
#include "slack/runtime/feature/packed.h"

namespace slack::oncall {

std::string tag_of_pages(std::vector<std::string> pages) {
  if (pages.size() <= 1) return pages.empty() ? "" : pages.front();
  std::ranges::sort(pages);
  return to_string(crdt::request_id_of({pack(pages)}));
}

std::string Notification::tag() const {
  std::vector<std::string> pages;
  pages.reserve(subjects.size());
  for (const Subject& subject : subjects) pages.push_back(subject.page);
  return tag_of_pages(std::move(pages));
}

std::string Notification::link(std::string_view path) const {
  return base_url + std::string(path) + "?t=" + token +
         (peer.empty() || path != kAcknowledgePath ? "" : '&' + form_encode("peer", peer));
}

std::string Notification::action_url(std::size_t chars_max) const {
  if (!can_acknowledge()) return is_notice() ? incident_url : link(kSignInPath);
  std::string url = link();
  if (url.size() > chars_max && !peer.empty()) url.erase(url.rfind('&'));
  return url;
}

std::string Notification::action_label() const {
  if (is_notice()) return can_acknowledge() ? "Renew" : "Open the console";
  return can_acknowledge() ? "Acknowledge" : "Sign in";
}

std::vector<Notification::Link> Notification::actions() const {
  std::vector<Link> links{{action_label(), action_url()}};
  if (second_site && can_acknowledge()) {
    links.push_back({action_label() + " via " + second_site->label,
                     second_site->url + link().substr(base_url.size())});
  }
  return links;
}

std::string Notification::callback(std::string_view path) const {
  return base_url + std::string(path) + '?' +
         encode_form({{"t", signs_in ? report_token : token},
                      {"route", route},
                      {"attempts", attempts},
                      {"peer", peer}});
}

}  // namespace slack::oncall
