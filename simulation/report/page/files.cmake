# The web files of the simulator's HTML report. The report also uses the console's files.
muster_embed(report_files simulation/report/page)
target_link_libraries(simulation PRIVATE report_files console_files)
