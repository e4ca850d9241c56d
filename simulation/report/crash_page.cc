#include "simulation/report/crash_page.h"

#include <signal.h>

#include <algorithm>
#include <fstream>
#include <utility>

#include "crdt/base/check.h"
#include "simulation/report/diagram_page.h"

namespace simulation {
namespace {

const CrashPage* active_page = nullptr;

// Returns the time of the newest event or message.
Time end_of(const Diagram& diagram) {
  Time end{};
  if (!diagram.events().empty()) end = std::max(end, diagram.events().back().at);
  if (!diagram.messages().empty()) end = std::max(end, diagram.messages().back().sent);
  return end;
}

}  // namespace

CrashPage::CrashPage(const Diagram& diagram, const Plan& plan, std::string path)
    : diagram_(diagram), plan_(plan), path_(std::move(path)) {
  CHECK(active_page == nullptr);
  active_page = this;
  ::signal(SIGABRT, on_abort);
}

CrashPage::~CrashPage() {
  ::signal(SIGABRT, SIG_DFL);
  active_page = nullptr;
}

bool CrashPage::write(const std::string& path, const std::string& page) {
  std::ofstream file(path, std::ios::binary | std::ios::trunc);
  file << page << std::flush;
  return file.good();
}

// Restores the default action first. The process then ends when this returns, or at once after
// another abort.
void CrashPage::on_abort(int) {
  ::signal(SIGABRT, SIG_DFL);
  active_page->draw();
}

void CrashPage::draw() const {
  Report report;
  report.seed = plan_.options.seed;
  report.nodes = plan_.options.nodes;
  report.length = end_of(diagram_);
  report.failure = Failure{Check::kProcessSurvives,
                           "The failed check is on standard error. The timeline ends at the crash.",
                           report.length};
  static_cast<void>(write(path_, page_of(diagram_, plan_, report)));
}

}  // namespace simulation
