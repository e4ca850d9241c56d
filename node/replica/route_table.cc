#include "node/replica/route_table.h"

#include "crdt/base/check.h"

namespace node {

RouteTable::RouteTable(const FeatureHosts& hosts) {
  for (const auto& host : hosts) {
    const auto add = [&](Routes& routes, const std::vector<std::string_view>& names) {
      for (const std::string_view name : names) {
        const bool unclaimed = routes.emplace(name, host.get()).second;
        CHECK(unclaimed);
      }
    };
    if (host->slack_manifest().intercepts) {
      CHECK(interceptor_ == nullptr);
      interceptor_ = host.get();
    }
    for (const auto& command : host->slack_manifest().commands) add(commands_, {command.name});
    add(action_prefixes_, host->slack_manifest().action_prefixes);
    for (const std::string_view event : host->slack_manifest().events) {
      const auto entry = events_.emplace(event.substr(0, event.find('.')), host.get()).first;
      CHECK(entry->second == host.get());
    }
  }
}

FeatureHost* RouteTable::find(const slack::Request& request) const {
  if (interceptor_ != nullptr && interceptor_->intercepts(request)) return interceptor_;
  const auto exact = [](const Routes& routes, std::string_view name) {
    const auto found = routes.find(name);
    return found == routes.end() ? nullptr : found->second;
  };
  if (const auto* command = std::get_if<slack::SlashCommand>(&request)) {
    FeatureHost* host = exact(commands_, command->command);
    return host != nullptr ? host : exact(commands_, "");
  }
  if (const auto* event = std::get_if<slack::EventCallback>(&request)) {
    return exact(events_, event->event_type);
  }
  const auto* press = std::get_if<slack::ButtonPress>(&request);
  const auto* view = std::get_if<slack::ViewSubmission>(&request);
  const auto* shortcut = std::get_if<slack::Shortcut>(&request);
  if (press == nullptr && view == nullptr && shortcut == nullptr) return nullptr;
  const std::string& action = press != nullptr  ? press->action_id
                              : view != nullptr ? view->callback_id
                                                : shortcut->callback_id;
  FeatureHost* longest = nullptr;
  for (const auto& [prefix, host] : action_prefixes_) {  // Longer matches sort later.
    if (action.starts_with(prefix)) longest = host;
  }
  return longest;
}

}  // namespace node
