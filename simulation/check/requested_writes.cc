#include "simulation/check/requested_writes.h"

#include "slack/domain/incident/grammar/grammar.h"
#include "slack/domain/incident/model/tasks.h"
#include "slack/domain/incident/vocabulary/status_set.h"
#include "slack/fake/workspace.h"

namespace simulation {
namespace {

namespace app = slack::incident;

class WriteCollector {
 public:
  explicit WriteCollector(const simulation::Command& command) : command_(command) {}

  std::vector<RequestedWrite> run() {
    const auto parsed = app::parse(command_.text).front();
    std::visit([&](const auto& form) { collect(form); }, parsed);
    return std::move(writes_);
  }

 private:
  template <class ReadOnly>
  void collect(const ReadOnly&) {}

  void collect(const app::Add& add) {
    const std::string id = app::task_id(slack::fake::SlackWorkspace::request_id(command_.trigger));
    writes_.push_back({app::existence_path(id), ""});
    writes_.push_back({app::text_path(id), add.text});
    if (add.status) status(*add.status, app::status_path(id));
    for (const std::string& user : add.users) person(user, app::kOn);
  }

  void collect(const app::Update& update) {
    if (update.text) writes_.push_back({"/text", *update.text});
    if (update.status) status(*update.status);
    for (const std::string& user : update.assign) person(user, app::kOn);
    for (const std::string& user : update.unassign) person(user, app::kOff);
  }

  void collect(const app::TaskAction& action) {
    switch (action.action) {
      case app::Action::kDone:
        return status(std::string(app::kDone));
      case app::Action::kCancel:
        return status(std::string(app::kCanceled));
      case app::Action::kReopen:
        return status(app::StatusSet::standard().initial().name);
      case app::Action::kTake:
        return person(std::string(app::kMe), app::kOn);
      case app::Action::kDrop:
        return person(std::string(app::kMe), app::kOff);
      default:
        return;
    }
  }

  void status(const std::string& value, const std::string& path_end = "/status") {
    writes_.push_back({path_end, value, value == app::StatusSet::standard().initial().name});
  }

  void person(const std::string& user, std::string_view value) {
    const std::string who = user == app::kMe ? command_.user : user;
    writes_.push_back({"/who/" + who, std::string(value), value == app::kOff});
  }

  const simulation::Command& command_;
  std::vector<RequestedWrite> writes_;
};

}  // namespace

std::vector<RequestedWrite> requested_writes(const Command& command) {
  return WriteCollector(command).run();
}

}  // namespace simulation
