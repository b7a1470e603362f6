const { GITHUB_SERVER_URL = 'https://github.com', GITHUB_REPOSITORY } = process.env

/** The URL of the repository that builds the site. Without one, the site does not link to source files. */
export const repository: string | undefined = GITHUB_REPOSITORY && `${GITHUB_SERVER_URL}/${GITHUB_REPOSITORY}`
