#include "node/demo/prompt/slack.h"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <filesystem>
#include <future>
#include <nlohmann/json.hpp>
#include <thread>
#include <utility>

#include "node/demo/harness/event_sender.h"
#include "node/demo/harness/slack_site.h"
#include "node/demo/harness/socket_site.h"
#include "node/os/clock.h"
#include "node/os/text_file.h"
#include "slack/base/json/json_reader.h"

namespace node::cli {

crdt::Result<nlohmann::json> write_oauth_settings(const std::string& folder,
                                                  const std::string& public_url) {
  const std::string file = std::filesystem::absolute(folder) / "client-secret";
  if (const auto written = replace_file(file, kDemoClientSecret); !written) return written.error();
  nlohmann::json settings;
  settings["slack"] = {
      {"client_id", kDemoClientId}, {"client_secret_file", file}, {"public_url", public_url}};
  return settings;
}

struct DemoSlack::Impl {
  // Runs `action` on the loop and waits for it.
  void run(const std::function<void()>& action) {
    const auto task = std::make_shared<std::packaged_task<void()>>([&] {
      action();
      send_events();
    });
    std::future<void> done = task->get_future();
    boost::asio::post(io, [task] { (*task)(); });
    done.get();
  }

  std::optional<HttpAnswer> answer(const HttpRequest& request) {
    if (filter && !filter(request)) return std::nullopt;
    HttpAnswer response = site.answer(read_clock().wall, request);
    send_events();
    return response;
  }

  void send_events() {
    for (Workspace& workspace : site.workspaces()) {
      for (auto& event : workspace.events().take()) {
        const bool sent = sockets.connections() > 0 && !sockets.deliver_body(event.body).empty();
        if (!sent) events.send(std::move(event.body));
      }
    }
  }

  SlackSite site;
  Filter filter;
  bool down = false;
  boost::asio::io_context io{1};
  SocketSite sockets{io, kDemoAppToken,
                     [this](const HttpRequest& request) { return answer(request); }};
  EventSender events{io};
  std::string origin;
  std::thread thread;
};

DemoSlack::DemoSlack() : impl_(std::make_unique<Impl>()) {}

DemoSlack::~DemoSlack() {
  impl_->io.stop();
  if (impl_->thread.joinable()) impl_->thread.join();
}

crdt::Result<std::unique_ptr<DemoSlack>> DemoSlack::open(const std::vector<std::string>& teams,
                                                         std::uint16_t port) {
  std::unique_ptr<DemoSlack> server(new DemoSlack());
  Impl& impl = *server->impl_;
  const auto address = impl.sockets.listen(port);
  if (!address) return address.error();
  impl.origin = "http://" + *address;
  for (const std::string& team : teams) {
    impl.site.add_workspace(impl.origin, team == teams.front() ? kDemoToken : "",
                            {.team = team,
                             .client_id = kDemoClientId,
                             .client_secret = kDemoClientSecret,
                             .own_events = true});
  }
  impl.thread = std::thread([&impl] {
    const auto work = boost::asio::make_work_guard(impl.io);  // Nothing is pending in an outage.
    impl.io.run();
  });
  return server;
}

std::string DemoSlack::url() const { return impl_->origin + "/api/"; }

void DemoSlack::with(const std::function<void(Workspace&)>& action, std::size_t workspace) {
  impl_->run([&] { action(impl_->site.workspaces().at(workspace)); });
}

void DemoSlack::send_events_to(const std::vector<std::uint16_t>& ports,
                               const std::string& signing_secret) {
  impl_->run([&] { impl_->events.set_receivers(ports, signing_secret); });
}

std::size_t DemoSlack::socket_connections() const {
  std::size_t count = 0;
  impl_->run([&] { count = impl_->sockets.connections(); });
  return count;
}

std::string DemoSlack::send_over_socket(const std::string& body) {
  std::string envelope;
  impl_->run([&] { envelope = impl_->sockets.deliver_body(body); });
  return envelope;
}

std::optional<std::string> DemoSlack::socket_response(const std::string& envelope) const {
  std::optional<std::string> response;
  impl_->run([&] {
    const auto ack = impl_->sockets.acks().find(envelope);
    if (ack == impl_->sockets.acks().end()) return;
    const nlohmann::json& payload = slack::child(ack->second, "payload");
    response = payload.empty() ? "" : payload.dump();
  });
  return response;
}

bool DemoSlack::sending_events() const {
  bool idle = false;
  impl_->run([&] { idle = impl_->events.idle(); });
  return !idle;
}

crdt::Result<void> DemoSlack::set_down(bool down) {
  crdt::Result<void> done;
  impl_->run([&] {
    if (down == impl_->down) return;
    HttpResponder& responder = impl_->sockets.responder();
    done = down ? responder.suspend() : responder.resume();
    if (!done) return;
    impl_->down = down;
    impl_->events.hold(down);
  });
  return done;
}

bool DemoSlack::is_down() const {
  bool down = false;
  impl_->run([&] { down = impl_->down; });
  return down;
}

void DemoSlack::filter_requests(Filter filter) {
  impl_->run([&] { impl_->filter = std::move(filter); });
}

crdt::Result<void> DemoSlack::consent(const std::string& user, const ConsentRoute& route) {
  return follow_consent_flow(route, [&](HttpClient& tab, const std::string& target) {
    return tab.call({"GET", target + "&user=" + user});
  });
}

std::string DemoSlack::status_event(const std::string& user, const std::string& emoji) {
  std::string body;
  impl_->run([&] {
    Workspace& workspace = impl_->site.workspace_of(user);
    workspace.users().set_status(read_clock().wall, user, emoji);
    body = workspace.events().take().at(0).body;
  });
  return body;
}

slack::fake::SlackUser DemoSlack::profile(const std::string& user) const {
  slack::fake::SlackUser found;
  impl_->run([&] { found = impl_->site.workspace_of(user).users().at(user); });
  return found;
}

nlohmann::json DemoSlack::modal(const std::string& user) const {
  nlohmann::json view;
  impl_->run([&] { view = impl_->site.workspace_of(user).views().top(user); });
  return view;
}

crdt::Result<void> DemoSlack::submit_modal(const std::string& user,
                                           const slack::fake::ModalInput& input, const Send& send) {
  SlackSite& site = impl_->site;
  crdt::Result<std::string> body;
  impl_->run(
      [&] { body = site.workspace_of(user).client().submit(read_clock().wall, user, input); });
  if (!body) return body.error();
  const auto answer = send(*body);
  if (!answer) return answer.error();
  if (answer->status != 200)
    return crdt::Error("the peer answered " + std::to_string(answer->status));
  crdt::Result<void> shown;
  impl_->run([&] { shown = site.workspace_of(user).views().respond(user, answer->body); });
  return shown;
}

std::vector<slack::fake::ChannelMessage> DemoSlack::messages(const std::string& channel) const {
  std::vector<slack::fake::ChannelMessage> found;
  impl_->run([&] { found = impl_->site.workspaces().front().messages(channel); });
  return found;
}

}  // namespace node::cli
